import { X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname } from 'node:path';
import { changedHosts, type KnownHost } from '../../../lib/clients/pcsd/known-hosts.js';
import { readKnownHosts } from '../../../lib/clients/pcsd/known-hosts-file.js';
import { fingerprintOf } from '../../../lib/clients/pcsd/pinning.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { backUpDamagedTokens, newToken, parseTokens, type Token } from '../../../lib/pcsd/access.js';
import { keyPairProblem, selfSigned } from '../../../lib/pcsd/certificate.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { accessing, readBytes, readCorosync } from '../corosync/file.js';
import { nodeNames } from '../corosync/save.js';
import { listed } from '../output/text.js';
import { placeOf } from '../system/settings.js';
import { shareKnownHosts } from './auth.js';
import { requestOrReport } from './client.js';
import { writeKnownHosts } from './known.js';

/** The local pcsd's files. */
const filesOf = ({ env }: PcsContext) => ({
  certificate: placeOf(env, 'pcsd_cert_location', PATHS.certificate),
  key: placeOf(env, 'pcsd_key_location', PATHS.key),
  tokens: placeOf(env, 'pcsd_users_conf_location', PATHS.tokens),
});

function write(path: string, content: string | Uint8Array): void {
  accessing(path, `Unable to write file '${path}'`, () => {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeDurably(path, content, 0o600);
  });
}

const DEPRECATED = 'This command is deprecated and might be removed in a future release';

/** `pcs pcsd certkey` */
export function useCertificate(words: readonly string[], context: PcsContext): void {
  context.reports.deprecation(DEPRECATED);
  const [from, keyFrom] = words;
  if (from === undefined || keyFrom === undefined || words.length > 2) throw new CommandLineError();
  const certificate = readBytes(from);
  const key = readBytes(keyFrom);
  const problem = keyPairProblem(certificate, key);
  if (problem !== undefined) throw new Refused(problem);
  replaceCertificate(context, certificate, key);
}

/** `pcs client cert-key-gen`, which older guides use. */
export async function makeCertificate(words: readonly string[], context: PcsContext): Promise<void> {
  context.reports.deprecation("This command has been replaced by 'pcs pcsd certkey <certificate file> <key file>'.");
  if (words.length > 0) throw new CommandLineError();
  const { certificate, key } = await selfSigned(hostname(), context.world.now().getTime());
  replaceCertificate(context, certificate, key);
}

/** @throws Refused if a certificate or key exists, unless --force is given */
function replaceCertificate(context: PcsContext, certificate: string | Uint8Array, key: string | Uint8Array): void {
  const files = filesOf(context);
  if (!context.has('force') && (existsSync(files.certificate) || existsSync(files.key))) {
    throw new Refused('certificate and/or key already exists, use --force to overwrite');
  }
  write(files.certificate, certificate);
  write(files.key, key);
  addPin(context, [hostname(), 'localhost'], certificate);
  context.reports.info('Certificate and key updated, you may need to restart pcsd for new settings to take effect');
}

/** `pcs pcsd sync-certificates`: browsers then see the same certificate when a floating IP address moves. */
export async function syncCertificates(words: readonly string[], context: PcsContext): Promise<void> {
  const { reports } = context;
  reports.deprecation(DEPRECATED);
  if (words.length > 0) throw new CommandLineError();
  const nodes = nodeNames(readCorosync(context));
  const files = filesOf(context);
  const form = {
    ssl_cert: readBytes(files.certificate).toString('utf8'),
    ssl_key: readBytes(files.key).toString('utf8'),
  };
  reports.info(`Synchronizing pcsd SSL certificates on node(s) ${listed(nodes)}...`);
  const updated = [...(await requestOrReport(context, nodes, 'set_certs', form)).keys()];
  for (const name of updated) reports.info(`${name}: Success`);
  const repinned = addPin(context, updated, form.ssl_cert);
  if (Object.keys(repinned).length > 0) await shareKnownHosts(context, repinned);
  reports.check('');
}

/**
 * Pins a new certificate. The old pin is kept, because pcsd presents its old certificate until it restarts.
 * @returns the changed known-hosts entries
 */
function addPin(
  context: PcsContext,
  names: readonly string[],
  certificate: string | Uint8Array,
): Record<string, KnownHost> {
  const hosts = readKnownHosts(context);
  const changed: Record<string, KnownHost> = {};
  for (const name of names) {
    const known = hosts.known_hosts[name];
    if (!known?.fingerprints) continue;
    const added = fingerprintOf(new X509Certificate(certificate).raw);
    changed[name] = { ...known, fingerprints: [...new Set([...known.fingerprints, added])] };
  }
  if (Object.keys(changed).length > 0) writeKnownHosts(context, changedHosts(hosts, changed, []));
  return changed;
}

function saveTokens(context: PcsContext, tokens: readonly Token[]): void {
  const path = filesOf(context).tokens;
  const warning = existsSync(path) && backUpDamagedTokens(path, String(readBytes(path)), write);
  if (warning) context.reports.warning(warning);
  write(path, `${JSON.stringify(tokens, null, 2)}\n`);
}

function readTokens(context: PcsContext): Token[] {
  const { tokens } = filesOf(context);
  return existsSync(tokens) ? parseTokens(readBytes(tokens).toString('utf8')) : [];
}

/** `pcs pcsd deauth` */
export function revokeTokens(words: readonly string[], context: PcsContext): void {
  const tokens = words.length > 0 ? readTokens(context) : [];
  const unknown = words.filter((word) => !tokens.some(({ token }) => token === word));
  if (unknown.length > 0) throw new Refused(`Following tokens were not found: ${listed(unknown)}`);
  saveTokens(
    context,
    tokens.filter(({ token }) => !words.includes(token)),
  );
}

const MAX_TOKEN_BYTES = 256;

/** `pcs pcsd accept_token`. A host with the same file can then use `pcs host auth --token` instead of a password. */
export function acceptToken([path, ...others]: readonly string[], context: PcsContext): void {
  if (path === undefined || others.length > 0) throw new CommandLineError('1 argument required');
  const content = readBytes(path);
  if (content.length === 0) throw new Refused(`File '${path}' is empty`);
  if (content.length > MAX_TOKEN_BYTES) throw new Refused(`Maximal token size of ${MAX_TOKEN_BYTES} bytes exceeded`);
  const accepted = { ...newToken('hacluster', context.world.now().getTime()), token: content.toString('base64') };
  saveTokens(context, [...readTokens(context), accepted]);
}
