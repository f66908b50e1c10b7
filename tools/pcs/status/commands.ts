import { status as boothStatus } from '../booth/operate.js';
import type { Noun } from '../cli/command.js';
import { waitNow } from '../cli/wait.js';
import { reachability } from '../cluster/operate.js';
import { status as qdeviceStatus } from '../qdevice/qnetd.js';
import { status as quorumStatus } from '../quorum/quorum.js';
import { fullStatus, statusXml, summary } from './cluster.js';
import { corosyncStatus, nodeStatus } from './nodes.js';
import { QUERY } from './query/commands.js';
import { resourceStatus } from './resources.js';

export const STATUS: Noun = {
  otherwise: 'status',
  commands: {
    status: {
      syntax: '[--full] [--hide-inactive]',
      help: 'Show the cluster: its nodes, resources and daemons, and what is wrong. With --full in detail.',
      options: ['hide-inactive', 'full', 'f', 'corosync_conf', 'request-timeout'],
      run: fullStatus,
    },
    resources: {
      syntax: '[<resource id | tag id>] [node=<node>] [--hide-inactive]',
      help: 'Show resources: all of them, or one, or those of a tag; everywhere or on one node.',
      options: ['f', 'hide-inactive'],
      run: (words, context) => resourceStatus(words, context),
    },
    cluster: {
      help: 'Show the summary of the cluster.',
      options: ['f', 'request-timeout'],
      run: summary,
    },
    corosync: { help: 'Show the members that Corosync knows.', run: corosyncStatus },
    quorum: { help: 'Show votes, members and whether they have quorum.', run: quorumStatus },
    nodes: {
      syntax: '[corosync | both | config]',
      help: 'Show nodes by their state in the cluster, in Corosync, or in both; or those that are configured.',
      options: ['f', 'corosync_conf'],
      run: nodeStatus,
    },
    booth: { help: 'Show the daemon of booth, its peers and the tickets.', options: ['name'], run: boothStatus },
    qdevice: {
      syntax: '<device model> [<cluster name>] [--full]',
      help: 'Show the quorum device on this host, and the clusters that use it.',
      options: ['full'],
      run: qdeviceStatus,
    },
    pcsd: {
      syntax: '[<node>]...',
      help: 'Show which hosts can be reached, those of this cluster if none is named.',
      options: ['request-timeout'],
      run: reachability,
    },
    query: QUERY,
    wait: {
      syntax: '[<timeout>]',
      help: 'Wait until the cluster has nothing more to do, or until the time is over: 90, or 2min.',
      run: waitNow,
    },
    xml: { help: 'Show the status as XML, as crm_mon does.', options: ['f'], run: statusXml },
  },
};
