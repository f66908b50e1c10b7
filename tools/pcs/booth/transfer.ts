import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { tryParseJson } from '../../../lib/os/json.js';
import { isFileName } from '../../../lib/pcsd/files.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { readBytes, readCorosync } from '../corosync/file.js';
import { nodeNames } from '../corosync/save.js';
import { requestOrReport } from '../pcsd/client.js';
import { sendFiles } from '../pcsd/files.js';
import { installedName } from './configure.js';
import { authfileOf, type BoothFiles, boothFiles, boothText, checkKeyDirectory, write } from './files.js';

/** Copies booth configurations and keys between hosts. */

/** `pcs booth sync` */
export async function sync(context: PcsContext): Promise<void> {
  await send(context, boothFiles(context), nodeNames(readCorosync(context)));
}

async function send(context: PcsContext, files: BoothFiles, nodes: readonly string[]): Promise<void> {
  const key = authfileOf(files);
  const config = { type: 'booth_config', name: `${files.name}.conf`, data: boothText(files), rewrite_existing: true };
  // Send the key first, because the configuration depends on it.
  if (key !== undefined && (!files.installed || checkKeyDirectory(context, files, key))) {
    const data = readBytes(files.installed ? key : files.key, 'Booth key').toString('base64');
    const file = { type: 'booth_authfile', name: basename(key), data, rewrite_existing: true };
    await sendFiles(context, nodes, { 'booth authfile': file });
  }
  await sendFiles(context, nodes, { 'booth config': config });
}

/** `pcs booth config` */
export async function show([node, ...others]: readonly string[], context: PcsContext): Promise<PcsResult> {
  if (others.length > 0) throw new CommandLineError();
  const text = node === undefined ? boothText(boothFiles(context)) : (await fetchFrom(context, node)).text;
  return { text: () => [text.trimEnd()] };
}

/** `pcs booth pull` */
export async function pull([node, ...others]: readonly string[], context: PcsContext): Promise<void> {
  if (node === undefined || others.length > 0) throw new CommandLineError();
  const { name, config } = boothFiles(context);
  const { reports } = context;
  const nameSuffix = name === 'booth' ? '' : ` '${name}'`;
  reports.info(`Fetching booth config${nameSuffix} from node '${node}'...`);
  const { key, text } = await fetchFrom(context, node);
  const directory = dirname(config);
  if (!existsSync(directory)) {
    throw new Refused(`Configuration directory for booth '${directory}' is missing. Is booth installed?`);
  }
  // Write the key first, because the configuration depends on it.
  if (key) write(join(directory, key.name), 'Booth key', key.data, 0o600);
  write(config, 'Booth configuration', text, 0o644);
  reports.info(`Booth config${nameSuffix} saved`);
}

/** @throws Refused */
async function fetchFrom(context: PcsContext, node: string): Promise<RemoteFiles> {
  const [body] = (
    await requestOrReport(context, [node], 'booth_get_config', { name: installedName(context) })
  ).values();
  context.reports.check('');
  const answer = parseResponse(body ?? '');
  if (!answer) throw new Refused(`${node}: Invalid format of response`);
  return answer;
}

interface RemoteFiles {
  readonly text: string;
  readonly key?: { readonly name: string; readonly data: Buffer };
}

type ConfigResponse = { config?: { data?: unknown }; authfile?: { name?: unknown; data?: unknown } };

/** Undefined if the response is malformed, or the key's name is not a plain file name. */
function parseResponse(body: string): RemoteFiles | undefined {
  const answer = tryParseJson(body) as ConfigResponse | undefined;
  const text = answer?.config?.data;
  const { name, data } = answer?.authfile ?? {};
  if (typeof text !== 'string') return undefined;
  if (typeof name !== 'string' || typeof data !== 'string') return { text };
  return isFileName(name) ? { text, key: { name, data: Buffer.from(data, 'base64') } } : undefined;
}
