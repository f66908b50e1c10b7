import { problemOf } from '../../../lib/clients/pcsd/request.js';
import type { PcsContext } from '../cli/context.js';
import { listed } from '../output/text.js';
import { askHosts, demand } from './client.js';

/**
 * Files go to hosts in two steps: all store them beside those that they use, and only when all have done so do
 * they take them up. Who fails in the first step leaves every host as it was. A pcsd that does not know the steps
 * gets its files in the second one.
 */

/** As pcsd names it, with its content. */
export interface SentFile {
  readonly type: string;
  readonly data: string;
  readonly name?: string;
  readonly rewrite_existing?: boolean;
}

/** By what messages call them. */
export type SentFiles = Readonly<Record<string, SentFile>>;

const DONE = ['written', 'rewritten', 'same_content'];
const UNKNOWN = 404;

type Results = Readonly<Record<string, { readonly code: string; readonly message: string } | undefined>>;
const resultsIn = (body: string): Results => (JSON.parse(body) as { files?: Results }).files ?? {};

/**
 * @returns the names of those that have them
 * @throws Refused if a host cannot store them; then none has taken them up
 */
export async function distribute(context: PcsContext, names: readonly string[], files: SentFiles): Promise<string[]> {
  const { reports } = context;
  const form = { data_json: JSON.stringify(files) };
  const ready: string[] = [];
  const older: string[] = [];
  for (const [name, reply] of await askHosts(context, names, 'stage_files', form)) {
    const problem = problemOf(name, reply);
    if (reply.kind === 'answered' && reply.status === UNKNOWN) older.push(name);
    else if (problem === undefined && reply.kind === 'answered') {
      if (reportFailures(context, name, files, reply.body)) ready.push(name);
    } else if (context.has('skip-offline') && reply.kind !== 'answered') reports.warning(problem ?? '');
    else reports.error(problem ?? '');
  }
  if (reports.failed) await demand(context, ready, 'discard_files', form);
  reports.check();
  const taken = [
    ...(await demand(context, ready, 'take_files', form)),
    ...(await demand(context, older, 'put_file', form)),
  ];
  for (const [name, body] of taken) reportFailures(context, name, files, body);
  reports.check();
  return names.filter((name) => taken.some(([other]) => other === name));
}

/** @returns whether there were none */
function reportFailures({ reports }: PcsContext, name: string, files: SentFiles, body: string): boolean {
  const results = resultsIn(body);
  const failed = Object.keys(files).filter((title) => !DONE.includes(results[title]?.code ?? ''));
  for (const title of failed) {
    const { code = 'unexpected', message = '' } = results[title] ?? {};
    reports.error(`${name}: unable to distribute file '${title}': ${message || code}`);
  }
  return failed.length === 0;
}

/** The same, and say which files went where. */
export async function sendFiles(context: PcsContext, names: readonly string[], files: SentFiles): Promise<void> {
  const { reports } = context;
  const titles = Object.keys(files);
  reports.info(`Sending ${listed(titles)} to ${listed(names)}`);
  for (const name of await distribute(context, names, files)) {
    for (const title of titles) reports.info(`${name}: successful distribution of the file '${title}'`);
  }
}
