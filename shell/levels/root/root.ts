import type { Sublevel } from '../../level.js';
import { level } from '../define.js';
import { CIB_LEVEL, CIBSTATUS_LEVEL, HISTORY_LEVEL, RA_LEVEL } from '../sublevels.js';
import { AUDIT } from './audit.js';
import { CHECK } from './check.js';
import { DESCRIBE } from './describe.js';
import { EXPECT } from './expect.js';
import { FMT } from './fmt.js';
import { GET } from './get.js';
import { LSP } from './lsp.js';
import { REPORT } from './report.js';
import { SCHEMA } from './schema.js';
import { SNAPSHOT } from './snapshot.js';
import { STATUS } from './status.js';
import { TEST } from './test.js';
import { VERIFY } from './verify.js';
import { WATCH } from './watch.js';
import { WEB } from './web.js';

const LEVELS: readonly Sublevel[] = [
  CIB_LEVEL,
  CIBSTATUS_LEVEL,
  {
    name: 'cluster',
    summary: 'Set up a cluster, start and stop it',
    load: async () => (await import('../cluster/cluster.js')).CLUSTER,
  },
  {
    name: 'configure',
    summary: 'Cluster configuration',
    load: async () => (await import('../configure/configure.js')).CONFIGURE,
  },
  {
    name: 'corosync',
    summary: 'Corosync configuration',
    load: async () => (await import('../corosync/corosync.js')).COROSYNC,
  },
  HISTORY_LEVEL,
  {
    name: 'lab',
    later: true,
    summary: 'A test cluster on this host',
    load: async () => (await import('../lab/lab.js')).LAB,
  },
  {
    name: 'maintenance',
    summary: 'Maintenance mode and manual agent actions',
    load: async () => (await import('../maintenance/maintenance.js')).MAINTENANCE,
  },
  {
    name: 'node',
    summary: 'Node management: standby, maintenance, fencing, attributes',
    load: async () => (await import('../node/node.js')).NODE,
  },
  {
    name: 'options',
    summary: 'User preferences',
    load: async () => (await import('../options/options.js')).OPTIONS,
  },
  RA_LEVEL,
  {
    name: 'resource',
    summary: 'Resource management: start, stop, move, clean up',
    load: async () => (await import('../resource/resource.js')).RESOURCE,
  },
  {
    name: 'sbd',
    summary: 'Disk-based and diskless SBD fencing',
    load: async () => (await import('../sbd/sbd.js')).SBD,
  },
  {
    name: 'script',
    summary: 'Scripts that set up services on a cluster',
    load: async () => (await import('../script/script.js')).SCRIPT,
  },
  {
    name: 'site',
    summary: 'Geo cluster tickets',
    load: async () => (await import('../site/site.js')).SITE,
  },
];

export const ROOT = level({
  name: 'root',
  summary: 'Cluster management',
  help:
    'Configure and manage a cluster. Enter a level by its name, or put a whole command on one line, as in ' +
    '`configure show`.',
  entries: [
    ...LEVELS,
    STATUS,
    GET,
    DESCRIBE,
    EXPECT,
    WATCH,
    VERIFY,
    AUDIT,
    TEST,
    CHECK,
    FMT,
    LSP,
    SNAPSHOT,
    REPORT,
    SCHEMA,
    WEB,
  ],
});
