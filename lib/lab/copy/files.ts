/** Writes the files of a new lab copy. */
import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { emptyCib } from '../../../cib/document/empty.js';
import { CIB_FILE } from '../../../cib/store/disk.js';
import { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { CopyStore } from '../../agents/stand-ins/store.js';
import { addSection, parseDocument, sectionsIn, setAt, setValue, writeDocument } from '../../corosync/document.js';
import { afterAllJoined } from '../../corosync/votes.js';
import { corosyncConf, type LabLayout, loopbackAddress, ON_LOOPBACK } from '../layout.js';
import { freePort } from '../ports.js';
import type { CopyPlan } from './plan.js';

const REMOTE_KEY_BYTES = 256;
/** All nodes run on one host, so the token timeout does not need to grow with their number. */
const TOKEN_MS = 1500;
const NO_SSH = '#!/bin/sh\necho "a copy of a cluster connects to no other host: use crm lab sh NODE" >&2\nexit 255\n';

export function writeCopy(layout: LabLayout, plan: CopyPlan): CopyStore {
  const { directory } = layout;
  const nodes = plan.members.map(({ name }) => name);
  const store = new CopyStore(directory);
  // The configuration may hold passwords.
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  store.create(plan.standIns, plan.agents, {
    serial: 0,
    faults: plan.faults,
    held: [],
    cuts: [],
    attributes: plan.attributes,
    staysOff: false,
    isPaused: false,
    clockOffsetMs: 0,
    withoutDevice: plan.votes.nodes.filter(({ lacksDeviceVote }) => lacksDeviceVote).map(({ name }) => name),
  });
  layout.write({ ...ON_LOOPBACK, nodes, port: freePort(directory), isCopy: true }, corosyncConfOf(plan));
  writeFileSync(join(directory, 'remote-key'), randomBytes(REMOTE_KEY_BYTES), { mode: 0o600 });
  mkdirSync(join(store.directory, 'bin'), { recursive: true });
  for (const name of ['ssh', 'scp', 'sftp']) writeFileSync(join(store.directory, 'bin', name), NO_SSH, { mode: 0o755 });
  const text = serializePretty(probingCib(plan));
  for (const node of nodes) {
    const cibDirectory = join(layout.nodeDirectory(node), 'cib');
    mkdirSync(cibDirectory, { recursive: true, mode: 0o700 });
    writeFileSync(join(cibDirectory, CIB_FILE), text, { mode: 0o600 });
  }
  return store;
}

function corosyncConfOf({ members, votes, cluster }: CopyPlan): string {
  const root = parseDocument(corosyncConf(ON_LOOPBACK));
  const [list = root] = sectionsIn(root, 'nodelist');
  for (const [at, { name, id }] of members.entries()) {
    const node = addSection(list, 'node');
    const own = votes.nodes.find((each) => each.name === name)?.votes ?? 1;
    const values = { ring0_addr: loopbackAddress(at), name, nodeid: id, quorum_votes: own };
    for (const [key, value] of Object.entries(values)) setValue(node, key, String(value));
  }
  const tieBreakers = [...new Set([votes.tieBreaker, ...(votes.tieBreakers ?? [])])].flatMap(
    (name) => members.find((member) => member.name === name)?.id ?? [],
  );
  const settings = {
    'totem.cluster_name': cluster.options.text.get('cluster-name')?.replace(/[^\w .-]/g, '_') || 'lab',
    'totem.token': TOKEN_MS,
    'totem.token_coefficient': 0,
    'quorum.expected_votes': afterAllJoined(votes).expected,
    'quorum.wait_for_all': Number(votes.waitForAll),
    ...(votes.twoNode && tieBreakers.length === 0 && { 'quorum.two_node': 1 }),
    ...(votes.lastManStanding && { 'quorum.last_man_standing': 1 }),
    ...(tieBreakers.length > 0 && {
      'quorum.auto_tie_breaker': 1,
      'quorum.auto_tie_breaker_node': tieBreakers.join(' '),
    }),
    ...(votes.device > 0 && { 'quorum.device.model': 'net', 'quorum.device.votes': votes.device }),
  };
  for (const [path, value] of Object.entries(settings)) setAt(root, path, String(value));
  return writeDocument(root);
}

/** Replaces cluster options, in whichever set they are. */
export function overrideOptions(cib: Element, id: string, values: Readonly<Record<string, string>>): void {
  const options = cib.child('configuration')?.child('crm_config');
  for (const pair of [...(options?.walk() ?? [])]) if (Object.hasOwn(values, pair.get('name') ?? '')) pair.remove();
  const pairs = Object.entries(values).map(
    ([name, value]) => new Element('nvpair', { id: `${id}-${name}`, name, value }),
  );
  options?.append(new Element('cluster_property_set', { id }, pairs));
}

/** With this CIB, the cluster finds every copied instance by a probe, and changes nothing. */
function probingCib({ cib: original, outdated }: CopyPlan): Element {
  const configuration = (original.child('configuration') as Element).clone();
  const cib = emptyCib(original.get('validate-with'), 1).cloneShallow();
  cib.append(configuration);
  for (const element of configuration.walk()) element.unset('resource-discovery');
  // Alter the outdated resources, so that their probes record digests that differ from the real configuration.
  for (const element of [...configuration.walk()].filter(({ id = '' }) => outdated.includes(id))) {
    const id = `${element.id}-lab-outdated`;
    const pair = new Element('nvpair', { id: `${id}-value`, name: 'outdated', value: 'true' });
    if (element.name === 'primitive') element.append(new Element('instance_attributes', { id }, [pair]));
    else
      element
        .elements()
        .find((child) => child.has('image'))
        ?.set('image', id);
  }
  overrideOptions(cib, 'lab-probing', {
    'maintenance-mode': 'true',
    'stonith-enabled': 'false',
    'fencing-enabled': 'false',
    'enable-startup-probes': 'true',
    'no-quorum-policy': 'ignore',
    'shutdown-lock': 'false',
    'transition-delay': '0s',
  });
  return cib;
}
