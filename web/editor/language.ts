/** Colours, findings, completion and help for a text, from the code of `crm lsp`. */
import type { Position } from 'vscode-languageserver';
import { chainRenames } from '../../cib/merge/recorded.js';
import { maskedCopy } from '../../cib/options/secrets.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { blocks, defaultChecks } from '../../lib/editing/checks.js';
import { Transaction } from '../../lib/editing/transaction.js';
import { type Edits, Workspace } from '../../lib/editing/workspace.js';
import { CONFIGURE } from '../../shell/levels/configure/configure.js';
import { visibleIn } from '../../shell/lookup.js';
import { commandOf, completionsAt, hoverAt } from '../../shell/lsp/completion.js';
import { rangeOf } from '../../shell/lsp/positions.js';
import { type Project, projectOf } from '../../shell/lsp/project.js';
import { TOKEN_TYPES, Tokenizer } from '../../shell/lsp/tokens.js';
import type { Session } from '../../shell/session.js';
import { type Diagnostic, diagnosticAt } from '../../shell/source/diagnostic.js';
import { culpritSpan, pointAt } from '../../shell/source/places.js';
import { type Surroundings, surroundingsIn } from '../../shell/source/surroundings.js';
import { splitStatements } from '../../shell/syntax/read.js';
import type { Requester } from '../change/review.js';
import { editorSession } from '../change/session.js';
import type { Marks, StatementHelp, Suggestion } from './messages.js';
import { excerptFor } from './text.js';

const FILE = 'edit.crm';

export const STATEMENTS: readonly StatementHelp[] = visibleIn(CONFIGURE)
  .flatMap(({ name }) => commandOf(name) ?? [])
  .flatMap(({ name, summary, examples = [] }) => (examples.length > 0 ? { name, summary, examples } : []));

/** A diagnosis reports only what the text adds to the draft, but the commit compares with the cluster. */
async function withFindingsOf(draft: Edits, project: Project, client: CibClient): Promise<Diagnostic[]> {
  const { diagnostics, entries, workspace, surroundings } = project;
  // After an error, the workspace may have placeholders.
  const hasError = diagnostics.some(({ severity }) => severity === 'error');
  const saved =
    hasError && surroundings.opened && new Set(splitStatements(surroundings.opened).map(({ line }) => line.text));
  const edits = hasError
    ? draft
    : { ...draft, cib: workspace.cib, renames: chainRenames([draft.renames ?? [], workspace.renames]) };
  const checks = { ...defaultChecks(surroundings.env), keepsRepeats: true };
  const { violations, findings } = await new Transaction(client, edits, { checks, now: surroundings.now }).verify();
  const others = new Set(diagnostics);
  const found = [...violations, ...findings].flatMap((finding): Diagnostic | [] => {
    const { code, text: message, level, object, resources = [], constraints = [], replacement } = finding;
    const problem = { code, message, severity: blocks(finding, checks) ? 'error' : level } as const;
    const same = [...others].find((each) => message.startsWith(each.message));
    if (same && others.delete(same)) return { ...same, ...problem };
    const [entry] = [...constraints, object ?? '', ...resources].flatMap((id) => entries.of(id));
    // The saved draft says nothing about a statement that has been edited since.
    if (saved && entry?.statement && !saved.has(entry.statement.line.text)) return [];
    return entry
      ? diagnosticAt(entry, culpritSpan(entry, finding), problem, replacement)
      : { ...pointAt(FILE), ...problem };
  });
  return [...others, ...found];
}

/** The analysis of one opened text and its edits. It knows no password of the configuration. */
export class Language {
  private readonly tokenizer = new Tokenizer();
  private latest: { readonly text: string; readonly project: Promise<Project> } | undefined;

  private constructor(
    private readonly session: Session,
    private readonly surroundings: Surroundings,
    /** The draft that the text was printed from, if there was one. */
    private readonly draft: Edits | undefined,
    /** The text before any edit. */
    readonly opened: string,
  ) {}

  static async of({ base, cib, renames }: Edits, id: string | undefined, requester: Requester): Promise<Language> {
    const session = editorSession(requester);
    const { text, context } = await excerptFor(session, new Workspace(cib), id);
    const surroundings = await surroundingsIn(session, maskedCopy(cib, configuredSecrets()), context.shown);
    const draft =
      base === cib ? undefined : { base: maskedCopy(base, configuredSecrets()), cib: surroundings.base, renames };
    return new Language(session, { ...surroundings, opened: { file: FILE, text } }, draft, text);
  }

  async marksOf(text: string, client: CibClient): Promise<Marks> {
    const project = await this.projectOf(text);
    const tokens = await this.tokenizer.tokensOf(project, FILE);
    const diagnostics = this.draft ? await withFindingsOf(this.draft, project, client) : project.diagnostics;
    return {
      colours: tokens.map(([line, character, length, type]) => [line, character, length, TOKEN_TYPES[type] ?? '']),
      findings: diagnostics.map(({ severity, message, replacement, ...place }) => ({
        range: rangeOf(place),
        severity,
        message,
        replacement,
      })),
    };
  }

  /** Completion needs only the names of other objects, so it does not wait for a new diagnosis. */
  async suggestionsAt(text: string, position: Position): Promise<Suggestion[]> {
    const { items } = await completionsAt(await (this.latest?.project ?? this.projectOf(text)), text, position);
    const rankOf = ({ sortText = '' }: { readonly sortText?: string }): string => sortText;
    return items
      .toSorted((a, b) => rankOf(a).localeCompare(rankOf(b)))
      .map(({ label, textEdit, detail, documentation }) => ({
        label,
        start: textEdit && 'range' in textEdit ? textEdit.range.start : position,
        text: textEdit?.newText ?? label,
        about: detail,
        help: typeof documentation === 'string' ? documentation : undefined,
      }));
  }

  /** @returns an empty text if the word has no help */
  async helpAt(text: string, position: Position): Promise<string> {
    return (await hoverAt(await this.projectOf(text), FILE, position))?.contents.value ?? '';
  }

  private projectOf(text: string): Promise<Project> {
    if (this.latest?.text !== text)
      this.latest = { text, project: projectOf(this.session, [{ file: FILE, text }], this.surroundings) };
    return this.latest.project;
  }
}
