/** Finds unsupported features in a configuration, or on a host. */

import { CibError } from '../../cib/result/error.js';
import { Unsupported } from '../../cib/upgrade/from-3.10/unsupported.js';
import { resourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { AgentCatalog } from '../agents/catalog.js';
import { untargetedDevices, untargetedLine } from '../fencing/untargeted.js';
import type { Runner } from '../hosts/runner.js';

export const FINDING_CODES = [
  'class',
  'fence-target',
  'bundle',
  'remote-node',
  'remote-cib',
  'library',
  'scheduler',
  'interruption',
  'behaviour',
  'unchecked',
] as const;

export interface MigrationFinding {
  /** An error stops a migration. */
  readonly level: 'error' | 'warning';
  readonly code: (typeof FINDING_CODES)[number];
  readonly text: string;
}

export const unchecked = (text: string): MigrationFinding => ({ level: 'warning', code: 'unchecked', text });

const REMOTE_PORTS = ['remote-tls-port', 'remote-clear-port'];
const NO_ONLINE_MIGRATION = "needs metronome's pacemaker-remoted, and cannot be migrated online";

/** @param cib the CIB before any schema upgrade, which would remove the unsupported features */
export function configurationFindings(cib: Element): MigrationFinding[] {
  const unsupported = new Unsupported(cib);
  const resources = [...(cib.child('configuration')?.child('resources')?.walk() ?? [])];
  const ports = REMOTE_PORTS.filter((name) => Number(cib.get(name)) > 0);
  return [
    ...resources.flatMap((each) => (each.name === 'primitive' ? primitiveFindings(each, unsupported) : [])),
    ...resources.flatMap((each) => (each.name === 'bundle' ? bundleFindings(each, unsupported) : [])),
    ...ports.map(
      (name): MigrationFinding => ({
        level: 'warning',
        code: 'remote-cib',
        text: `${name} is set, but remote CIB administration is not supported: use SSH or pcsd`,
      }),
    ),
  ];
}

export const fenceTargetFindings = async (
  cib: Element,
  agents: AgentCatalog | undefined,
): Promise<MigrationFinding[]> =>
  (await untargetedDevices(cib, agents)).map((each) => ({
    level: 'error',
    code: 'fence-target',
    text: untargetedLine(each),
  }));

function primitiveFindings(primitive: Element, unsupported: Unsupported): MigrationFinding[] {
  const { id } = primitive;
  if (unsupported.primitive(primitive)) {
    const text = `resource ${id} has the unsupported class ${unsupported.classOf(primitive)}: use an OCF agent or a systemd unit`;
    return [{ level: 'error', code: 'class', text }];
  }
  const { isRemoteConnection, meta } = resourceView(primitive);
  const guest = meta.usual('remote-node');
  if (isRemoteConnection)
    return [{ level: 'error', code: 'remote-node', text: `remote node ${id} ${NO_ONLINE_MIGRATION}` }];
  return guest
    ? [{ level: 'error', code: 'remote-node', text: `guest node ${guest} of ${id} ${NO_ONLINE_MIGRATION}` }]
    : [];
}

function bundleFindings(bundle: Element, unsupported: Unsupported): MigrationFinding[] {
  const error = (text: string): MigrationFinding[] => [
    { level: 'error', code: 'bundle', text: `bundle ${bundle.id} ${text}` },
  ];
  if (unsupported.bundle(bundle)) return error('uses rkt, which is not supported: use podman or docker');
  return bundle.child('primitive') ? error(`has a primitive, so its image ${NO_ONLINE_MIGRATION}`) : [];
}

/** Prints running programs that have loaded a Pacemaker client library, and installed programs that refer to one. */
const LIST_CLIENTS = `libraries='lib(cib|crmcluster|lrmd|pacemaker|stonithd)\\.so'
for maps in $(grep -lsE "$libraries" /proc/[0-9]*/maps); do readlink "\${maps%maps}exe"; done
find /usr/sbin /usr/local/sbin /usr/local/bin -maxdepth 1 -type f -size -8M -exec grep -lsE "$libraries" {} + 2>/dev/null
exit 0`;

/** Pacemaker's own programs, and sbd, which our launcher serves. */
const SUPPORTED_PROGRAMS =
  /\/(?:attrd_updater|cibadmin|crmadmin|crm_\w+|ipmiservicelogd|iso8601|notifyServicelogEvent|pacemaker[\w-]+|sbd|stonith_admin)(?:\.displaced| \(deleted\))?$/;

/** The programs of a node that reach Pacemaker's daemons through its C libraries. */
export async function hostFindings(runner: Runner, node: string): Promise<MigrationFinding[]> {
  const { status, stdout, stderr } = await runner.run(node, ['sh', '-c', LIST_CLIENTS]);
  if (status !== 0) throw new CibError('EIO', `cannot list the programs: ${stderr.trim()}`);
  const programs = [...new Set(stdout.split('\n'))].filter((path) => path !== '' && !SUPPORTED_PROGRAMS.test(path));
  return programs.sort().map((path) => {
    const remedy = path.endsWith('/dlm_stonith') ? ": set DLM's fence_all to metronome's dlm_stonith" : '';
    const text = `${node}: ${path} uses Pacemaker's libraries, which cannot reach metronome's daemons${remedy}`;
    return { level: 'warning', code: 'library', text };
  });
}
