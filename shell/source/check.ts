/** Checks files, and prints the findings as a compiler does. */
import { CibError, fromFileError } from '../../cib/result/error.js';
import { readText } from '../../lib/os/fs/text.js';
import type { Variables } from '../grammar/variables.js';
import { secretNames } from '../levels/secrets.js';
import type { Session } from '../session.js';
import { width } from '../terminal/editor/width.js';
import { diagnose, isTestFile } from './diagnose.js';
import { byPlace, type Diagnostic, diagnosticOf } from './diagnostic.js';
import type { Source } from './entries.js';
import { Masking } from './masking.js';
import { sourceFiles } from './paths.js';
import { emptySurroundings } from './surroundings.js';

export interface SourceFinding extends Diagnostic {
  /** The line of the file, as far as it holds no secret. */
  readonly source?: string;
}

const STDIN = '<stdin>';

/** @throws CibError if a file cannot be read, since the others would get errors for its objects */
export async function checkFiles(
  session: Session,
  paths: readonly string[],
  variables?: Variables,
): Promise<SourceFinding[]> {
  const sources = await Promise.all(sourceFiles(paths).map(readSource));
  return checkSources(
    session,
    sources.map((source) => ({ ...source, variables })),
  );
}

export async function checkSources(session: Session, sources: readonly Source[]): Promise<SourceFinding[]> {
  const masking = new Masking(sources, await secretNames(session), session.mask);
  const { diagnostics, entries } = await diagnose(sources, await emptySurroundings(session));
  const first = sources.find(({ file }) => !isTestFile(file));
  const isEmpty = first && entries.all.length === 0 && entries.errors.length === 0;
  const empty = isEmpty ? [diagnosticOf(new CibError('EINVAL', 'no statements', { file: first.file }))] : [];
  return [...empty, ...diagnostics].sort(byPlace).map((diagnostic) => {
    const source = masking.sourceOf(diagnostic);
    return { ...diagnostic, message: masking.messageOf(diagnostic), ...(source !== undefined && { source }) };
  });
}

async function readSource(file: string): Promise<Source> {
  try {
    return { file: file === '-' ? STDIN : file, text: await readText(file) };
  } catch (error) {
    throw fromFileError(error, file);
  }
}

export function findingsText(findings: readonly SourceFinding[], { console }: Session, hasExcerpts: boolean): string {
  const { error, warn, info } = console.paint.state;
  const colours = { error, warning: warn, note: info };
  return findings
    .map((finding) => {
      const { file, line, column, severity, message } = finding;
      const headline = `${file}:${line}:${column}: ${colours[severity](severity)}: ${message}\n`;
      return hasExcerpts ? headline + excerpt(finding, colours[severity]) : headline;
    })
    .join('');
}

function excerpt(
  { source, line, column, endLine, endColumn }: SourceFinding,
  colour: (text: string) => string,
): string {
  if (source === undefined) return '';
  const shown = (from: number, to?: number): string => source.slice(from, to).replaceAll('\t', '    ');
  const marked = width(shown(column - 1, endLine === line ? endColumn - 1 : undefined));
  const caret = ' '.repeat(width(shown(0, column - 1))) + colour('^'.padEnd(marked, '~'));
  const number = String(line).padStart(5);
  return `${number} | ${shown(0)}\n${' '.repeat(number.length)} | ${caret}\n`;
}
