import { randomUUID } from 'node:crypto';
import type { Section } from '../../../lib/corosync/document.js';
import { encryptionOf, type TotemValue, totemIn } from '../../../lib/corosync/encryption.js';
import { ensureSections } from '../../../lib/hosts/corosync/edit.js';
import type { PcsContext } from '../cli/context.js';
import { argsAfter, byKeyword, pairs } from '../cli/words.js';
import { prune, setOptions } from '../corosync/edit.js';
import { optionOf, transportOf } from '../corosync/facts.js';
import { editFile, readCorosync } from '../corosync/file.js';
import { COMPRESSION, CRYPTO, checkGroup, KNET, TOTEM, UDP } from '../corosync/options.js';
import { type ChangeRequirements, isAnyNodeBehind, saveCorosync } from '../corosync/save.js';
import type { Reports } from '../output/reports.js';
import type { Options } from '../validation/checks.js';

/** Transport options, grouped as in pcs. corosync.conf stores them all in its `totem` section. */
export interface TransportOptions {
  readonly transport: Options;
  readonly compression: Options;
  readonly crypto: Options;
}

const prefixed = (options: Options, prefix: string): Options =>
  new Map([...options].map(([name, value]) => [`${prefix}${name}`, value]));

export function setTransportOptions(root: Section, { transport, compression, crypto }: TransportOptions): void {
  const totem = ensureSections(root, 'totem');
  setOptions(totem, transport);
  if (transportOf(root) !== 'knet') return;
  setOptions(totem, prefixed(compression, 'knet_compression_'));
  setOptions(totem, prefixed(crypto, 'crypto_'));
}

/**
 * @param current the `totem` options before the change
 * @param removable an empty value removes an option
 */
export function checkTransport(
  reports: Reports,
  type: string,
  { transport, compression, crypto }: TransportOptions,
  current: TotemValue,
  removable: boolean,
): void {
  if (type !== 'knet') {
    checkGroup(reports, transport, UDP, { removable });
    for (const [name, options] of Object.entries({ compression, crypto })) {
      if (options.size === 0) continue;
      reports.error(`The udp/udpu transport does not support '${name}' options, use 'knet' transport`);
    }
    return;
  }
  checkGroup(reports, transport, KNET, { removable });
  checkGroup(reports, compression, COMPRESSION, { removable });
  checkGroup(reports, crypto, CRYPTO, { removable });
  const changed = prefixed(crypto, 'crypto_');
  const { hasCipher, hasHash } = encryptionOf((option) => changed.get(option) ?? current(option));
  if (hasCipher && !hasHash) {
    reports.error("If crypto option 'cipher' is enabled, crypto option 'hash' must be enabled as well");
  }
}

/** Edit the file given with --corosync_conf, or else corosync.conf on all nodes. */
export async function editCorosync(
  context: PcsContext,
  edit: (root: Section) => ChangeRequirements | undefined | Promise<ChangeRequirements | undefined>,
): Promise<void> {
  if (context.has('corosync_conf')) return editFile(context, edit);
  const root = readCorosync(context);
  await saveCorosync(context, root, await edit(root));
}

/** `pcs cluster config update` */
export async function updateConfiguration(words: readonly string[], context: PcsContext): Promise<void> {
  const found = byKeyword(words, ['transport', 'compression', 'crypto', 'totem'], false);
  const options = (keyword: string): Options => pairs(argsAfter(found, keyword));
  const totem = options('totem');
  const groups = { transport: options('transport'), compression: options('compression'), crypto: options('crypto') };
  await editCorosync(context, (root) => {
    checkGroup(context.reports, totem, TOTEM, { removable: true });
    checkTransport(context.reports, transportOf(root), groups, totemIn(root), true);
    context.reports.check();
    // Corosync reads these options only at startup.
    const stopped = ['ip_version', 'netmtu'].some(
      (name) =>
        (groups.transport.get(name) ?? optionOf(root, 'totem', name) ?? '') !== (optionOf(root, 'totem', name) ?? ''),
    );
    setOptions(ensureSections(root, 'totem'), totem);
    setTransportOptions(root, groups);
    prune(root);
    return { stopped };
  });
}

/** `pcs cluster config uuid generate` */
export async function generateUuid(context: PcsContext): Promise<void> {
  const hasUuid = (root: Section): boolean => Boolean(optionOf(root, 'totem', 'cluster_uuid'));
  await editCorosync(context, async (root) => {
    if (hasUuid(root) && !context.has('force') && (await isAnyNodeBehind(context, root, (other) => !hasUuid(other))))
      return undefined;
    if (hasUuid(root)) context.reports.forceableError('Cluster UUID has already been set');
    context.reports.check();
    setUuid(root);
    return undefined;
  });
}

export const setUuid = (root: Section): void =>
  setOptions(ensureSections(root, 'totem'), new Map([['cluster_uuid', randomUUID().replaceAll('-', '')]]));
