/** The failures under which commands run. One lasts for several commands. */
import type { FakeNode } from '../../../../lib/hosts/fake.js';
import type { PcsdSite } from '../pcsd-site.js';

/** `split` cuts only Corosync's links to a node; `isolated` also cuts SSH and pcsd, and `silent` cuts only those. */
export const OUTAGES = ['disk', 'down', 'stopped', 'isolated', 'split', 'silent'] as const;
export type Outage = (typeof OUTAGES)[number];

function stopServices({ services }: FakeNode): void {
  for (const service of services.values()) service.active = false;
}

export const isUnreachable = (kind: Outage | undefined): boolean =>
  kind === 'down' || kind === 'isolated' || kind === 'silent';
export const isCut = (kind: Outage | undefined): boolean => kind === 'isolated' || kind === 'split';

export function failNodes(
  { shell }: PcsdSite,
  kind: Outage,
  names: readonly string[],
  members: readonly string[],
): void {
  const affected = isCut(kind) && names.includes('host') ? members.filter((each) => !names.includes(each)) : names;
  for (const node of affected.map(shell.node)) {
    if (isCut(kind)) shell.votes.cutOff.add(node);
    else if (kind === 'silent') shell.votes.silent.add(node);
    else stopServices(node);
    node.down = isUnreachable(kind);
  }
}

/** As pcs advises, a skipped node gets the current corosync.conf, and a removed one is wiped. */
export function repairNodes(site: PcsdSite, members: readonly string[], configuration: string): void {
  const { votes, conf } = site.shell;
  const hasDevice = configuration.includes('model: net');
  for (const node of site.all) {
    if (node.down && votes.fileOf(node) !== configuration) {
      stopServices(node);
      node.files.set(conf, Buffer.from(configuration));
      node.services.set('corosync-qdevice', { active: false, enabled: hasDevice });
    }
    if (node.down && !members.includes(node.name)) {
      node.files.clear();
      for (const service of node.services.values()) service.enabled = false;
    }
    node.down = false;
  }
  votes.cutOff.clear();
  votes.silent.clear();
}
