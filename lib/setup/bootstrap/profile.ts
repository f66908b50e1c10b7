/** crmsh's profiles: the settings of a new cluster, by platform. Only local files identify the platform. */
import { CibError } from '../../../cib/result/error.js';
import type { Setup } from '../../hosts/setup.js';

const FILE = '/etc/crm/profiles.yml';

/** A profile, a DMI field, and the field's value. Only the asset tag tells Azure from Hyper-V. */
const PLATFORMS = [
  ['amazon-web-services', 'sys_vendor', /amazon/i],
  ['amazon-web-services', 'product_version', /amazon/i],
  ['microsoft-azure', 'chassis_asset_tag', /7783-7084-3265-9085-8269-3286-77/],
  ['google-cloud-platform', 'bios_vendor', /Google/],
] as const;

/** Defaults if the file is missing. The timeouts are long because clouds pause a virtual machine during maintenance. */
const BUILT_IN = `amazon-web-services:
  corosync.totem.token: 30000
google-cloud-platform:
  corosync.totem.token: 20000
microsoft-azure:
  corosync.totem.token: 30000
  sbd.watchdog_timeout: 60
s390:
  sbd.watchdog_timeout: 15`;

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
  const text = (await setup.runner.read(undefined, FILE))?.toString('utf8').replace(/^\uFEFF/, '') ?? BUILT_IN;
  const names = ['default', isKnet && 'knet-default', await platformOf(setup)];
  const layers = names.map((): [string, string][] => []);
  let layer: [string, string][] | undefined;
  for (const [at, line] of text.split(/\r?\n/).entries()) {
    const [, indent, name = '', value = ''] =
      /^(\s*)["']?([\w.-]+)["']?\s*:\s*["']?(.*?)["']?\s*(?:#.*)?$/.exec(line) ?? [];
    if (indent === '') layer = layers[names.indexOf(name)];
    if (!indent || !layer || value === '') continue;
    if (/^sbd\.(watchdog_timeout|msgwait)$/.test(name) && !/^[1-9]\d*$/.test(value))
      throw new CibError('EINVAL', `${FILE}:${at + 1}: invalid ${name} '${value}': expected a number of seconds`);
    layer.push([name, value]);
  }
  return new Map(layers.flat());
}
