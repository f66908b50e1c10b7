/** crmsh's profiles: the settings of a new cluster, by platform. Only local files identify the platform. */

import { CibError, inFile } from '../../../cib/result/error.js';
import { decodeText } from '../../../cib/xml/decode.js';
import type { Setup } from '../../hosts/setup.js';
import { isJsonObject } from '../../os/json.js';

const FILE = '/etc/crm/profiles.yml';

/** A profile, a DMI field, and the field's value. Only the asset tag tells Azure from Hyper-V. */
const PLATFORMS = [
  ['amazon-web-services', 'sys_vendor', /amazon/i],
  ['amazon-web-services', 'product_version', /amazon/i],
  ['microsoft-azure', 'chassis_asset_tag', /7783-7084-3265-9085-8269-3286-77/],
  ['google-cloud-platform', 'bios_vendor', /Google/],
] as const;

/** Defaults if the file is missing. The timeouts are long because clouds pause a virtual machine during maintenance. */
const BUILT_IN = {
  'amazon-web-services': { 'corosync.totem.token': 30000 },
  'google-cloud-platform': { 'corosync.totem.token': 20000 },
  'microsoft-azure': { 'corosync.totem.token': 30000, 'sbd.watchdog_timeout': 60 },
  s390: { 'sbd.watchdog_timeout': 15 },
};

export async function virtualization({ runner }: Setup): Promise<'container' | 'vm' | undefined> {
  for (const kind of ['container', 'vm'] as const) {
    const { status, stdout } = await runner.run(undefined, ['systemd-detect-virt', `--${kind}`]);
    if (status === 0 && stdout !== '') return kind;
  }
  return undefined;
}

async function platformOf(setup: Setup): Promise<string | undefined> {
  for (const [name, field, pattern] of PLATFORMS)
    if (pattern.test(String(await setup.runner.read(undefined, `/sys/class/dmi/id/${field}`))))
      return (await virtualization(setup)) === 'container' ? undefined : name;
  return process.arch === 's390x' ? 's390' : undefined;
}

/**
 * `default`, overridden by `knet-default` and then by the platform's profile.
 * @throws CibError `EINVAL`
 */
export async function readProfile(setup: Setup, isKnet: boolean): Promise<ReadonlyMap<string, string>> {
  const content = await setup.runner.read(undefined, FILE);
  const profiles = mappingOf(content ? await parseProfiles(content) : BUILT_IN, 'file');
  const names = ['default', isKnet && 'knet-default', await platformOf(setup)];
  return new Map(names.flatMap((name) => (name ? settingsOf(name, profiles[name]) : [])));
}

const invalid = (problem: string): CibError => new CibError('EINVAL', `${FILE}: invalid ${problem}`);

async function parseProfiles(content: Uint8Array): Promise<unknown> {
  const text = inFile(FILE, () => decodeText(content));
  const { parse, YAMLError } = await import('yaml');
  try {
    // Every scalar stays a string, because corosync.conf needs `yes` and `on` as they are written.
    return parse(text, { schema: 'failsafe', merge: true, uniqueKeys: false, logLevel: 'error' });
  } catch (error) {
    const line = error instanceof YAMLError ? error.linePos?.[0].line : undefined;
    throw new CibError('EINVAL', (error as Error).message.replace(/ at line \d.*/s, ''), {
      file: FILE,
      ...(line && { line }),
    });
  }
}

function mappingOf(value: unknown, what: string): Readonly<Record<string, unknown>> {
  if (value && !isJsonObject(value)) throw invalid(`${what}: expected a mapping`);
  return isJsonObject(value) ? value : {};
}

function settingsOf(name: string, profile: unknown): [key: string, value: string][] {
  return Object.entries(mappingOf(profile, `profile ${name}`)).flatMap<[string, string]>(([key, value]) => {
    if (value === null || value === '') return [];
    const text = String(value);
    if (typeof value === 'object' || text.includes('\n'))
      throw invalid(`${key} in profile ${name}: expected a single value on one line`);
    if (/^sbd\.(watchdog_timeout|msgwait)$/.test(key) && !/^[1-9]\d*$/.test(text))
      throw invalid(`${key} '${text}' in profile ${name}: expected a number of seconds`);
    return [[key, text]];
  });
}
