import { status as boothStatus } from '../booth/operate.js';
import { type Noun, withoutArguments } from '../cli/command.js';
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
      help: 'Show the status of nodes, resources and daemons, and any failures. --full adds details.',
      options: ['hide-inactive', 'full', 'f', 'corosync_conf', 'request-timeout'],
      run: withoutArguments(fullStatus),
    },
    resources: {
      syntax: '[<resource id | tag id>] [node=<node>] [--hide-inactive]',
      help: 'Show the status of resources, optionally filtered by resource, tag or node.',
      options: ['f', 'hide-inactive'],
      run: (words, context) => resourceStatus(words, context),
    },
    cluster: {
      help: 'Show the summary of the cluster.',
      options: ['f', 'request-timeout'],
      run: withoutArguments(summary),
    },
    corosync: { help: 'Show the Corosync membership.', run: withoutArguments(corosyncStatus) },
    quorum: { help: 'Show the quorum status, votes and members.', run: withoutArguments(quorumStatus) },
    nodes: {
      syntax: '[corosync | both | config]',
      help: 'Show nodes by their state in the cluster, in Corosync, or in both; or those that are configured.',
      options: ['f', 'corosync_conf'],
      run: nodeStatus,
    },
    booth: {
      help: 'Show the status of booth, its peers and tickets.',
      options: ['name'],
      run: withoutArguments(boothStatus),
    },
    qdevice: {
      syntax: '<device model> [<cluster name>] [--full]',
      help: 'Show the quorum device on this host, and the clusters that use it.',
      options: ['full'],
      run: qdeviceStatus,
    },
    pcsd: {
      syntax: '[<node>]...',
      help: 'Show the pcsd status of hosts (default: the nodes of this cluster).',
      options: ['request-timeout'],
      run: reachability,
    },
    query: QUERY,
    wait: {
      syntax: '[<timeout>]',
      help: 'Wait until the cluster is idle, or until the timeout (such as 90 or 2min) expires.',
      run: waitNow,
    },
    xml: { help: 'Show the status as XML, as crm_mon does.', options: ['f'], run: withoutArguments(statusXml) },
  },
};
