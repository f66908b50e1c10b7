/** The SBD requests of `Hosts`, over pcsd. */

import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { setupIn } from '../../../lib/clients/sbd/node.js';
import type { SbdHosts } from '../../../lib/hosts/hosts.js';
import type { PcsContext } from '../cli/context.js';
import type { OptionalRequest, PcsdEngine } from './engine.js';
import { localHost } from './local.js';

export interface SbdCheck {
  readonly sbd: { readonly installed: boolean; readonly enabled: boolean; readonly running: boolean };
  readonly watchdog?: { readonly exist: boolean };
  readonly device_list?: readonly { readonly path: string; readonly exist: boolean; readonly block_device: boolean }[];
}

export function pcsdSbd(
  context: PcsContext,
  request: PcsdEngine['request'],
  requestIfSupported: OptionalRequest,
): SbdHosts {
  const { reports } = context;
  const check = async (node: string, watchdog = '', disks: readonly string[] = []): Promise<SbdCheck> =>
    JSON.parse(await request(node, 'check_sbd', { watchdog, device_list: JSON.stringify(disks) }));
  return {
    async readSbd(node, disks = []) {
      const body = await requestIfSupported(node, 'get_sbd_state', { device_list: JSON.stringify(disks) });
      if (body !== undefined) return JSON.parse(body);
      // Fallback for upstream's pcsd.
      const { enabled, running } = (await check(node)).sbd;
      const text = enabled || running ? await request(node, 'get_sbd_config') : '';
      const [configured, started] = [enabled, running].map((isOn) => (isOn ? setupIn(text) : undefined));
      return { text, configured, running: started, headers: [], isPartial: true };
    },
    writeSbd: (node, config) => request(node, 'set_sbd_config', { config }),
    controlSbd: (node, verb) => request(node, `sbd_${verb}`),
    async runSbd(args) {
      const { status, output } = await (await localHost(context)).run('sbd', args);
      if (status !== 0) throw new CibError('EIO', `sbd ${args.join(' ')} failed: ${output.trim()}`);
    },
    modifyCib: async (_, xml) => (await context.cib()).call({ operation: 'modify', input: parseXml(xml) }),
    async checkSbd(node, { watchdog, disks }) {
      const found = await check(node, context.has('no-watchdog-validation') ? '' : watchdog, disks);
      if (!found.sbd.installed) reports.error(`${node}: Required cluster services not installed: 'sbd'`);
      if (found.watchdog?.exist === false) reports.error(`Watchdog '${watchdog}' does not exist on node '${node}'`);
      for (const { path, exist, block_device: isDisk } of found.device_list ?? [])
        if (!isDisk) reports.error(`${node}: device '${path}' ${exist ? 'is not a block device' : 'not found'}`);
      reports.check();
    },
  };
}
