/** The failures under which commands run. One lasts for several commands. */
import type { FakeNode } from '../../../../lib/hosts/fake.js';
import type { PcsdSite } from '../pcsd-site.js';

/** `split` cuts only Corosync's links to a node; `isolated` also cuts SSH and pcsd. */
export const OUTAGES = ['disk', 'down', 'stopped', 'isolated', 'split'] as const;
export type Outage = (typeof OUTAGES)[number];

function stopServices({ services }: FakeNode): void {
  for (const service of services.values()) service.active = false;
}

export function failNode({ shell }: PcsdSite, kind: Outage, name: string, members: readonly string[]): void {
  const isCut = kind === 'isolated' || kind === 'split';
  const affected = isCut && name === 'host' ? members.filter((each) => each !== name) : [name];
  for (const node of affected.map(shell.node)) {
    if (isCut) shell.votes.cutOff.add(node);
    else stopServices(node);
    node.down = kind === 'down' || kind === 'isolated';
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
}
