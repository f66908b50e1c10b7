import type { Noun, PcsCommand } from '../cli/command.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { authMembers } from '../hosts/auth.js';
import { onThisHost } from '../hosts/local.js';
import { useCertificate } from '../hosts/pcsd.js';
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

const LINK_OPTIONS = ['corosync_conf', 'force', 'skip-offline', 'request-timeout'] as const;

const removeLink: PcsCommand = {
  syntax: '<linknumber>...',
  help: 'Remove links; one has to stay.',
  options: ['corosync_conf', 'skip-offline', 'request-timeout'],
  run: removeLinks,
};

const LINK: Noun = {
  commands: {
    add: {
      syntax: '<node>=<address>... [options <link options>]',
      help: 'Add a link, with an address of every node. Only the transport knet can have several.',
      options: LINK_OPTIONS,
      run: addLink,
    },
    delete: removeLink,
    remove: removeLink,
    update: {
      syntax: '<linknumber> [<node>=<address>...] [options <link options>]',
      help: 'Change addresses and options of a link; an empty value removes an option. The cluster has to be stopped: where there are other links, rather add a new one and remove this.',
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
      help: 'Write the configuration of a new cluster. corosync.conf(5) tells of its options; knet encrypts if nothing else is said.',
      options: [
        ...(['force', 'no-cluster-uuid', 'wait', 'start', 'enable', 'no-keys-sync'] as const),
        ...(['corosync_conf', 'overwrite'] as const),
      ],
      run: setup,
    },
    config: {
      otherwise: 'show',
      commands: {
        show: {
          syntax: '[--output-format text|cmd|json]',
          help: 'Show how Corosync is configured, or the command that makes the same cluster.',
          options: ['corosync_conf'],
          formats: ['json', 'cmd'],
          run: showConfiguration,
        },
        update: {
          syntax: '[transport <options>] [compression <options>] [crypto <options>] [totem <options>]',
          help: 'Change options of Corosync; an empty value removes one.',
          options: ['corosync_conf'],
          run: updateConfiguration,
        },
        uuid: {
          commands: {
            generate: {
              syntax: '[--force]',
              help: 'Give the cluster an UUID.',
              options: ['force', 'corosync_conf'],
              run: generateUuid,
            },
          },
        },
      },
    },
    status: { help: 'Show the summary of the cluster.', options: ['f', 'request-timeout'], run: summary },
    cib: {
      syntax: '[<file>] [scope=<scope> | --config]',
      help: 'Show the configuration and status as XML, or write it to a file; all of it or a part.',
      options: ['config', 'f'],
      run: showCib,
    },
    'cib-push': {
      syntax: '<file> [--wait[=<n>]] [diff-against=<file> | scope=<scope> | --config]',
      help: 'Take over the configuration of a file: all of it, a part, or what differs from another file.',
      options: ['wait', 'config', 'f'],
      run: pushCib,
    },
    edit: {
      syntax: '[scope=<scope> | --config] [--wait[=<n>]]',
      help: 'Open the configuration and status in $EDITOR, all of it or a part, and take over what was changed.',
      options: ['config', 'wait', 'f'],
      run: editCib,
    },
    'cib-upgrade': { help: 'Bring the configuration to the latest schema.', options: ['f'], run: upgradeCib },
    verify: {
      syntax: '[--full]',
      help: 'Check the configuration, as crm_verify does.',
      options: ['f', 'full'],
      run: verify,
    },
    uidgid: {
      syntax: '[add | delete | remove [uid=<uid>] [gid=<gid>]]',
      help: 'Show which users and groups may speak to Corosync, beside root; add or remove one.',
      run: uidgid,
    },
    node: NODE,
    link: LINK,
    reload: {
      commands: { corosync: { help: 'Have Corosync read its configuration again.', run: reloadCorosync } },
    },
    auth: {
      syntax: '[<host name> [addr=<address>[:<port>]]]... [-u <username>] [-p <password>]',
      help: 'Log in to pcsd on hosts, those of this cluster if none is named. "pcs host auth" does it for any hosts.',
      options: ['u', 'p', 'request-timeout'],
      run: authMembers,
    },
    authkey: {
      commands: {
        corosync: {
          syntax: '[<path>]',
          help: 'Give all nodes a new key for Corosync, random if no file is named.',
          options: ['force', 'request-timeout', 'skip-offline'],
          run: changeKey,
        },
      },
    },
    remove_nodes_from_cib: {
      syntax: '<node>...',
      help: 'Have the cluster forget nodes that were removed.',
      hidden: true,
      async run(words, context) {
        if (words.length === 0) throw new CommandLineError('No nodes specified');
        const form = { data_json: JSON.stringify({ node_list: words }) };
        const { code, message } = JSON.parse(await onThisHost(context, 'remove_nodes_from_cib', form));
        if (code !== 'success') throw new Refused(message);
      },
    },
    report: {
      syntax: '[--from "<time>" [--to "<time>"]] <destination>',
      help: 'Collect logs and state of all nodes into an archive, those of the last day if no time is given. Other nodes are reached by ssh.',
      options: ['force', 'from', 'overwrite', 'to'],
      run: async (words, context) => (await import('./report.js')).report(words, context),
    },
    rename: {
      syntax: '<new name>',
      help: 'Give the cluster another name. It has to be stopped.',
      options: ['force', 'skip-offline'],
      run: renameCluster,
    },
    start: {
      syntax: '[--all | <node>...] [--wait[=<n>]]',
      help: 'Start the cluster on this host, on others, or on all.',
      options: ['wait', 'all', 'request-timeout'],
      run: start,
    },
    stop: {
      syntax: '[--all | <node>...]',
      help: 'Stop the cluster on this host, on others, or on all. Nodes that go on have to keep quorum, unless --force is given.',
      options: ['all', 'force', 'request-timeout', 'pacemaker', 'corosync'],
      run: stop,
    },
    enable: {
      syntax: '[--all | <node>...]',
      help: 'Start the cluster when hosts start.',
      options: ['all', 'request-timeout'],
      run: enable('enable'),
    },
    disable: {
      syntax: '[--all | <node>...]',
      help: 'Do not start the cluster when hosts start.',
      options: ['all', 'request-timeout'],
      run: enable('disable'),
    },
    destroy: {
      syntax: '[--all] [--yes]',
      help: 'Stop the cluster and remove its configuration, here or with --all on all nodes. Nothing brings it back.',
      options: ['all', 'force', 'request-timeout', 'yes'],
      run: destroy,
    },
    kill: {
      help: 'End all daemons of the cluster on this host at once, if they do not stop. Other nodes will fence it.',
      run: killCluster,
    },
    certkey: {
      syntax: '<certificate file> <key file> [--force]',
      help: 'Have pcsd show this certificate, as "pcs pcsd certkey" does.',
      options: ['force'],
      run: useCertificate,
    },
    'pcsd-status': {
      syntax: '[<node>]...',
      help: 'Show which hosts can be reached, as "pcs pcsd status" does.',
      options: ['request-timeout'],
      run: reachability,
    },
    corosync: {
      syntax: '[<node>]',
      help: 'Show corosync.conf of this host, or of another.',
      options: ['request-timeout'],
      run: showCorosync,
    },
    sync: {
      otherwise: 'corosync',
      commands: {
        corosync: {
          help: 'Give corosync.conf of this host to all nodes.',
          options: ['request-timeout'],
          run: sync,
        },
      },
    },
  },
};
