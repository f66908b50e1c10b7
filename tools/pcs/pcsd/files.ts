import { errorMessageOf } from '../../../lib/clients/pcsd/request.js';
import type { PcsContext } from '../cli/context.js';
import { listed } from '../output/text.js';
import { requestHosts, requestOrReport, requireAnyHost } from './client.js';

/**
 * Distributes files in two phases: all hosts stage them, then all install them. A failure in the first phase changes no
 * host. A pcsd without staging receives its files in the second phase.
 */

/** A file in pcsd's request format. */
export interface SentFile {
  readonly type: string;
  readonly data: string;
  readonly name?: string;
  readonly rewrite_existing?: boolean;
  readonly new_cluster?: boolean;
}

/** Files, keyed by their label in messages. */
export type SentFiles = Readonly<Record<string, SentFile>>;

const SUCCESS_CODES = ['written', 'rewritten', 'same_content'];
const NOT_FOUND = 404;

type Results = Readonly<Record<string, { readonly code: string; readonly message: string } | undefined>>;
const parseResults = (body: string): Results => (JSON.parse(body) as { files?: Results }).files ?? {};

/**
 * @returns the hosts that installed the files
 * @throws Refused on failure; if staging failed, no host has changed
 */
export async function distribute(context: PcsContext, names: readonly string[], files: SentFiles): Promise<string[]> {
  const { reports } = context;
  const form = { data_json: JSON.stringify(files) };
  const staged: string[] = [];
  const withoutStaging: string[] = [];
  for (const [name, reply] of await requestHosts(context, names, 'stage_files', form)) {
    const problem = errorMessageOf(name, reply);
    if (reply.kind === 'answered' && reply.status === NOT_FOUND) withoutStaging.push(name);
    else if (problem === undefined && reply.kind === 'answered') {
      if (reportFailures(context, name, files, reply.body)) staged.push(name);
    } else if (context.has('skip-offline') && reply.kind !== 'answered') reports.warning(problem ?? '');
    else reports.error(problem ?? '');
  }
  if (reports.failed) await requestOrReport(context, staged, 'discard_files', form);
  reports.check();
  if (names.length > 0) requireAnyHost(staged.length + withoutStaging.length);
  const installed = [
    ...(await requestOrReport(context, staged, 'take_files', form)),
    ...(await requestOrReport(context, withoutStaging, 'put_file', form)),
  ];
  for (const [name, body] of installed) reportFailures(context, name, files, body);
  reports.check();
  return names.filter((name) => installed.some(([other]) => other === name));
}

/** @returns true if all files succeeded */
function reportFailures({ reports }: PcsContext, name: string, files: SentFiles, body: string): boolean {
  const results = parseResults(body);
  const failed = Object.keys(files).filter((title) => !SUCCESS_CODES.includes(results[title]?.code ?? ''));
  for (const title of failed) {
    const { code = 'unexpected', message = '' } = results[title] ?? {};
    reports.error(`${name}: unable to distribute file '${title}': ${message || code}`);
  }
  return failed.length === 0;
}

/** Like `distribute`, with progress messages. */
export async function sendFiles(context: PcsContext, names: readonly string[], files: SentFiles): Promise<void> {
  const { reports } = context;
  const titles = Object.keys(files);
  reports.info(`Sending ${listed(titles)} to ${listed(names)}`);
  for (const name of await distribute(context, names, files)) {
    for (const title of titles) reports.info(`${name}: successful distribution of the file '${title}'`);
  }
}
