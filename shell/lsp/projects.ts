/** The open documents, and the configuration that each belongs to. */
import { basename, dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { tryOrUndefined } from '../../cib/result/error.js';
import { isDirectory } from '../../lib/os/fs/kinds.js';
import { listDirectory, readIfReadable } from '../../lib/os/fs/read.js';
import { readText } from '../../lib/os/fs/text.js';
import { secretNames } from '../levels/secrets.js';
import type { Session } from '../session.js';
import { type Diagnosis, diagnose, isTestFile } from '../source/diagnose.js';
import type { Source } from '../source/entries.js';
import { readExcerptContext } from '../source/excerpt-context.js';
import { Masking } from '../source/masking.js';
import { isSourceName, sourcesIn } from '../source/paths.js';
import { type Surroundings, surroundingsIn } from '../source/surroundings.js';
import { SourceSession } from './session.js';

export interface Project extends Diagnosis {
  readonly sources: readonly Source[];
  readonly surroundings: Surroundings;
  readonly session: SourceSession;
}

/** The path of a document, or else its URI. */
export function fileOf(uri: string): string {
  try {
    return fileURLToPath(uri);
  } catch {
    return uri;
  }
}

const isInDirectory = (file: string): boolean => file.startsWith('/') && isSourceName(file);

/** The `*.crm` files of a directory make one configuration. Any other document stands alone. */
export const projectKey = (file: string): string => (isInDirectory(file) ? dirname(file) : file);

export class Projects {
  private readonly open = new Map<string, { readonly uri: string; readonly text: string }>();
  private readonly latest = new Map<string, { readonly sources: Source[]; readonly project: Promise<Project> }>();

  constructor(
    private readonly session: Session,
    private readonly surroundings: Surroundings,
  ) {}

  set(uri: string, text: string): void {
    this.open.set(fileOf(uri), { uri, text });
  }

  close(uri: string): void {
    this.open.delete(fileOf(uri));
    this.expire(fileOf(uri));
  }

  /** The installed agents may have changed. */
  expire(file: string): void {
    this.latest.delete(projectKey(file));
  }

  /** The client's own spelling, if the document is open. */
  uriOf(file: string): string {
    return this.open.get(file)?.uri ?? pathToFileURL(file).href;
  }

  textOf(file: string): string {
    return this.open.get(file)?.text ?? '';
  }

  openIn(key: string): string[] {
    return [...this.open.keys()].filter((file) => projectKey(file) === key);
  }

  /** Diagnoses the files again only if one of them has changed. */
  async current(file: string): Promise<Project> {
    const key = projectKey(file);
    const sources = await this.sourcesOf(file);
    const known = this.latest.get(key);
    const isSame = ({ file, text }: Source, at: number): boolean =>
      known?.sources[at]?.file === file && known.sources[at].text === text;
    if (known?.sources.length === sources.length && sources.every(isSame)) return known.project;
    const project = this.analyse(file, sources);
    this.latest.set(key, { sources, project });
    return project;
  }

  /** For answers that need only the names of other objects, and should not wait for a diagnosis. */
  recent(file: string): Promise<Project> {
    return this.latest.get(projectKey(file))?.project ?? this.current(file);
  }

  private async sourcesOf(file: string): Promise<Source[]> {
    const saved = isInDirectory(file) ? (tryOrUndefined(() => sourcesIn(dirname(file))) ?? []) : [];
    return this.read([...saved, ...this.openIn(projectKey(file))]);
  }

  /** The failover tests in the directory of a file's configuration. */
  async testsOf(file: string): Promise<Source[]> {
    if (!isInDirectory(file)) return [];
    const directory = dirname(file);
    const saved = listDirectory(directory).map((name) => join(directory, name));
    const isTest = (each: string): boolean =>
      isTestFile(each) && dirname(each) === directory && !basename(each).startsWith('.') && !isDirectory(each);
    return this.read([...saved, ...this.open.keys()].filter(isTest));
  }

  /** An open document takes precedence over its file. */
  private async read(paths: readonly string[]): Promise<Source[]> {
    const files = [...new Set(paths)].sort();
    // A file with a byte that is not UTF-8 still has statements, which a rename must reach.
    const texts = files.map(
      (each) => this.open.get(each)?.text ?? readText(each).catch(() => readIfReadable(each) ?? ''),
    );
    return (await Promise.all(texts)).map((text, at) => ({ file: files[at] as string, text }));
  }

  private async analyse(file: string, sources: readonly Source[]): Promise<Project> {
    const edited = isInDirectory(file) ? readExcerptContext(file) : undefined;
    const surroundings = edited ? await surroundingsIn(this.session, edited.cib, edited.shown) : this.surroundings;
    const diagnosis = await diagnose(sources, surroundings);
    const session = new SourceSession(this.session, diagnosis.workspace, surroundings.context);
    const masking = new Masking(sources, await secretNames(this.session));
    const diagnostics = diagnosis.diagnostics.map((each) => ({ ...each, message: masking.messageOf(each) }));
    return { ...diagnosis, diagnostics, sources, surroundings, session };
  }
}
