import type { CibClient } from '../../lib/clients/cib/client.js';
import type { Cancel, Clock } from '../../lib/os/time/clock.js';
import { shownVersions, type Versions } from '../change/versions.js';
import { Language } from './language.js';
import type { EditedText, Marks, OpenedText, Saved, TextError, TextFinding } from './messages.js';
import { enterText, saveText } from './text.js';

/** An analysis holds several trees of the configuration, so it is dropped after a pause in typing. */
const IDLE_TIMEOUT_MS = 60_000;
const MAX_ANALYSES = 4;

/** For whom a request is answered. */
export interface Author {
  /** It has the user's ACLs. */
  readonly client: CibClient;
  readonly user: string | undefined;
  readonly mayGrant: boolean;
  readonly clock: Clock;
}

const findingOf = ({ text, line = 0 }: TextError): TextFinding => ({
  range: { start: { line, character: 0 }, end: { line, character: 1 } },
  severity: 'error',
  message: text,
});

/** The texts that users have open. */
export class Editors {
  private readonly analyses = new Map<string, { readonly language: Language; readonly cancelExpiry: Cancel }>();

  constructor(private readonly versions: Versions = shownVersions) {}

  async open(author: Author, id: string | undefined): Promise<OpenedText> {
    const version = await this.versions.keepCurrent(author.client, author.user);
    return { version, text: (await this.languageOf(author, { version, id })).opened };
  }

  async save({ client, user, mayGrant, clock }: Author, edited: EditedText): Promise<Saved> {
    const opened = await this.versions.find(client, user, edited.version);
    return saveText(client, opened, edited, { user, mayGrant, now: clock.now });
  }

  /** Without a text, those of the text as it was opened. A text has an error whenever saving would refuse it. */
  async marksOf(
    author: Author,
    { text, ...opened }: Pick<EditedText, 'version' | 'id'> & { text?: string },
  ): Promise<Marks> {
    const language = await this.languageOf(author, opened);
    const { client, user, clock } = author;
    const marks = await language.marksOf(text ?? language.opened, client);
    if (text === undefined || marks.findings.some(({ severity }) => severity === 'error')) return marks;
    const shown = await this.versions.find(client, user, opened.version);
    const { errors } = await enterText(shown, { id: opened.id, text }, { user, now: clock.now });
    return { ...marks, findings: [...errors.map(findingOf), ...marks.findings] };
  }

  async languageOf(
    { client, user, clock }: Author,
    { version, id }: Pick<EditedText, 'version' | 'id'>,
  ): Promise<Language> {
    const key = JSON.stringify([user, version, id]);
    const language =
      this.analyses.get(key)?.language ??
      (await Language.of(await this.versions.find(client, user, version), id, { user, now: clock.now }));
    this.drop(key);
    this.analyses.set(key, { language, cancelExpiry: clock.after(IDLE_TIMEOUT_MS, () => this.drop(key)) });
    const [oldest] = this.analyses.keys();
    if (this.analyses.size > MAX_ANALYSES && oldest !== undefined) this.drop(oldest);
    return language;
  }

  private drop(key: string): void {
    this.analyses.get(key)?.cancelExpiry();
    this.analyses.delete(key);
  }
}
