import { type Noun, type PcsCommand, withoutArguments } from '../cli/command.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { authMembers } from '../pcsd/auth.js';
import { runLocalRoute } from '../pcsd/local.js';
import { useCertificate } from '../pcsd/pcsd.js';
import { summary } from '../status/cluster.js';
import { editCib, pushCib, showCib, upgradeCib, verify } from './cib.js';
import { addLink, removeLinks, updateLink } from './links.js';
import { changeKey } from './live.js';
import { NODE } from './node-commands.js';
import {
  destroy,
  enable,
  killCluster,
  reachability,
  reloadCorosync,
  showCorosync,
  start,
  stop,
  sync,
} from './operate.js';
import { renameCluster } from './rename.js';
import { setup } from './setup.js';
import { showConfiguration } from './show.js';
import { uidgid } from './uidgid.js';
import { generateUuid, updateConfiguration } from './update.js';

const LINK_OPTIONS = ['corosync_conf', 'force', 'skip-offline', 'request-timeout', 'dry-run'] as const;

const removeLink: PcsCommand = {
  syntax: '<linknumber>...',
  help: 'Remove links; at least one must remain.',
  options: LINK_OPTIONS,
  run: removeLinks,
};

const LINK: Noun = {
  commands: {
    add: {
      syntax: '<node>=<address>... [options <link options>]',
      help: 'Add a link, with an address for every node. Multiple links require the knet transport.',
      options: LINK_OPTIONS,
      run: addLink,
    },
    delete: removeLink,
    remove: removeLink,
    update: {
      syntax: '<linknumber> [<node>=<address>...] [options <link options>]',
      help:
        'Change addresses and options of a link; an empty value removes an option. The cluster must be stopped; to ' +
        'avoid that, add a new link and remove the old one.',
      options: LINK_OPTIONS,
      run: updateLink,
    },
  },
};

export const CLUSTER: Noun = {
  commands: {
    setup: {
      syntax:
        '<cluster name> (<node name> [addr=<address>]...)... [transport knet|udp|udpu [<options>] [link <options>]... [compression <options>] [crypto <options>]] [totem <options>] [quorum <options>] [--no-cluster-uuid] [--corosync_conf <path> [--overwrite]]',
      help: 'Create a cluster. See corosync.conf(5) for the options; knet traffic is encrypted by default.',
      options: [
        ...(['force', 'no-cluster-uuid', 'wait', 'start', 'enable', 'no-keys-sync'] as const),
        ...(['corosync_conf', 'overwrite', 'dry-run'] as const),
      ],
      run: setup,
    },
    config: {
      otherwise: 'show',
      commands: {
        show: {
          actsLive: false,
          syntax: '[--output-format text|cmd|json]',
          help: 'Show the Corosync configuration, or the command that recreates the cluster.',
          options: ['corosync_conf'],
          formats: ['json', 'cmd'],
          run: withoutArguments(showConfiguration),
        },
        update: {
          syntax: '[transport <options>] [compression <options>] [crypto <options>] [totem <options>]',
          help: 'Change options of Corosync; an empty value removes one.',
          options: ['corosync_conf', 'force', 'dry-run'],
          run: updateConfiguration,
        },
        uuid: {
          commands: {
            generate: {
              syntax: '[--force]',
              help: 'Generate a cluster UUID.',
              options: ['force', 'corosync_conf', 'dry-run'],
              run: withoutArguments(generateUuid),
            },
          },
        },
      },
    },
    status: {
      actsLive: false,
      help: 'Show the summary of the cluster.',
      options: ['f', 'request-timeout'],
      run: withoutArguments(summary),
    },
    cib: {
      actsLive: false,
      syntax: '[<file>] [scope=<scope> | --config]',
      help: 'Print the CIB or one section as XML, or save it to a file.',
      options: ['config', 'f'],
      run: showCib,
    },
    'cib-push': {
      actsLive: false,
      syntax: '<file> [--wait[=<n>]] [diff-against=<file> | scope=<scope> | --config]',
      help: 'Push a CIB file to the cluster: all of it, one section, or its differences from another file.',
      options: ['wait', 'config', 'f', 'force'],
      run: pushCib,
    },
    edit: {
      actsLive: false,
      syntax: '[scope=<scope> | --config] [--wait[=<n>]]',
      help: 'Edit the CIB or one section in $EDITOR, and push the changes.',
      options: ['config', 'wait', 'f', 'force'],
      run: editCib,
    },
    'cib-upgrade': {
      actsLive: false,
      help: 'Upgrade the CIB to the latest schema.',
      options: ['f'],
      run: withoutArguments(upgradeCib),
    },
    verify: {
      actsLive: false,
      syntax: '[--full]',
      help: 'Check the configuration, as crm_verify does.',
      options: ['f', 'full'],
      run: withoutArguments(verify),
    },
    uidgid: {
      actsLive: false,
      syntax: '[add | delete | remove [uid=<uid>] [gid=<gid>]]',
      help: 'List, add or remove the non-root users and groups that may connect to Corosync.',
      run: uidgid,
    },
    node: NODE,
    link: LINK,
    reload: {
      commands: {
        corosync: {
          help: 'Reload the Corosync configuration. A reload that would cost quorum needs --force.',
          options: ['force', 'dry-run'],
          run: withoutArguments(reloadCorosync),
        },
      },
    },
    auth: {
      actsLive: false,
      syntax: '[<host name> [addr=<address>[:<port>]]]... [-u <username>] [-p <password>]',
      help: 'Authenticate to pcsd on hosts (default: the nodes of this cluster). See also "pcs host auth".',
      options: ['u', 'p', 'request-timeout', 'corosync_conf'],
      run: authMembers,
    },
    authkey: {
      commands: {
        corosync: {
          syntax: '[<path>]',
          help: 'Distribute a new Corosync authkey to all nodes, read from a file or generated.',
          options: ['force', 'request-timeout', 'skip-offline', 'dry-run'],
          run: changeKey,
        },
      },
    },
    remove_nodes_from_cib: {
      actsLive: false,
      syntax: '<node>...',
      help: 'Purge removed nodes from the cluster.',
      hidden: true,
      async run(words, context) {
        if (words.length === 0) throw new CommandLineError('No nodes specified');
        const form = { data_json: JSON.stringify({ node_list: words }) };
        const { code, message } = JSON.parse(await runLocalRoute(context, 'remove_nodes_from_cib', form));
        if (code !== 'success') throw new Refused(message);
      },
    },
    report: {
      actsLive: false,
      syntax: '[--from "<time>" [--to "<time>"]] <destination>',
      help: 'Collect logs and state of all nodes into an archive (default: the last day). Other nodes are reached by ssh.',
      options: ['force', 'from', 'overwrite', 'to'],
      run: async (words, context) => (await import('./report.js')).report(words, context),
    },
    rename: {
      syntax: '<new name>',
      help: 'Rename the cluster. It must be stopped.',
      options: ['force', 'skip-offline', 'dry-run'],
      run: renameCluster,
    },
    start: {
      syntax: '[--all | <node>...] [--wait[=<n>]]',
      help: 'Start the cluster on this host, on others, or on all.',
      options: ['wait', 'all', 'request-timeout', 'corosync_conf', 'dry-run'],
      run: start,
    },
    stop: {
      syntax: '[--all | <node>...]',
      help:
        'Stop the cluster on this host, on others, or on all. The remaining nodes must keep quorum, unless --force ' +
        'is given. Even with --force, it keeps quorum if a node to be stopped is running but its pcsd is ' +
        'unreachable. It always waits until the services have stopped, so --wait has no effect.',
      options: ['all', 'force', 'request-timeout', 'pacemaker', 'corosync', 'wait', 'dry-run'],
      run: stop,
    },
    enable: {
      syntax: '[--all | <node>...]',
      help: 'Enable the cluster services at boot.',
      options: ['all', 'request-timeout', 'dry-run'],
      run: enable('enable'),
    },
    disable: {
      syntax: '[--all | <node>...]',
      help: 'Disable the cluster services at boot.',
      options: ['all', 'request-timeout', 'dry-run'],
      run: enable('disable'),
    },
    destroy: {
      syntax: '[--all] [--yes]',
      help:
        'Stop the cluster, disable its services and sbd, and permanently delete its configuration on this node, or on ' +
        'all nodes with --all. On a terminal, it needs --yes.',
      options: ['all', 'force', 'request-timeout', 'yes', 'dry-run'],
      run: withoutArguments(destroy),
    },
    kill: {
      syntax: '[--force]',
      help: 'Kill all cluster daemons on this host. The other nodes will fence it. While CIB_shadow or CIB_file is set, this needs --force.',
      options: ['force'],
      run: withoutArguments(killCluster),
    },
    certkey: {
      actsLive: false,
      syntax: '<certificate file> <key file> [--force]',
      help: 'Set the pcsd certificate; same as "pcs pcsd certkey".',
      options: ['force'],
      run: useCertificate,
    },
    'pcsd-status': {
      actsLive: false,
      syntax: '[<node>]...',
      help: 'Show the pcsd status of hosts; same as "pcs pcsd status".',
      options: ['request-timeout'],
      run: reachability,
    },
    corosync: {
      actsLive: false,
      syntax: '[<node>]',
      help: 'Show corosync.conf of this host, or of another.',
      options: ['request-timeout'],
      run: showCorosync,
    },
    sync: {
      otherwise: 'corosync',
      commands: {
        corosync: {
          help: 'Copy the local corosync.conf to all nodes. A file that would leave the cluster unsafe needs --force.',
          options: ['force', 'request-timeout', 'dry-run'],
          run: withoutArguments(sync),
        },
      },
    },
  },
};
