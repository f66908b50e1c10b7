import { agentAsJson } from '../agents/data.js';
import { description } from '../cib/commands.js';
import type { Noun, PcsCommand } from '../cli/command.js';
import { defaultsNoun } from '../defaults/commands.js';
import { OPERATION_DEFAULTS, RESOURCE_DEFAULTS } from '../defaults/edit.js';
import { resourceStatus } from '../status/resources.js';
import { agentsCommand, describeCommand, listCommand, providersCommand, standardsCommand } from './agents.js';
import { BUNDLE } from './bundle-commands.js';
import { cloneCommand, unclone } from './clone.js';
import { configCommand } from './config/config.js';
import { create } from './create.js';
import { enable, manage, unmanage } from './enable-manage.js';
import { failcount } from './failcount.js';
import { GROUP, ungroup } from './group-commands.js';
import { updateMeta } from './meta.js';
import { ban, clear, move, moveWithConstraint } from './move.js';
import { cleanup, DEBUG_COMMANDS, refresh, restart } from './operate.js';
import { OPERATIONS } from './operation-commands.js';
import { relations } from './relations.js';
import { RELOCATE } from './relocate.js';
import { remove } from './removal.js';
import { disableCommand, safeDisable } from './safe-disable.js';
import { update } from './update.js';
import { utilization } from './utilization.js';
import { why } from './why.js';

const removal: PcsCommand = {
  syntax: '<resource id | group id | bundle id | clone id>... [--no-stop]',
  help: 'Stop and remove resources, along with dependent elements such as constraints.',
  options: ['f', 'force', 'future', 'no-stop'],
  run: remove,
};

const config = configCommand('resource', 'Show the configuration of resources (default: all).');

export const RESOURCE: Noun = {
  otherwise: 'status',
  commands: {
    ...DEBUG_COMMANDS,
    agents: agentsCommand,
    ban,
    bundle: BUNDLE,
    cleanup,
    clear,
    describe: describeCommand,
    get_resource_agent_info: agentAsJson,
    description: description('resource'),
    failcount: { otherwise: 'show', commands: { show: failcount } },
    list: listCommand,
    move,
    'move-with-constraint': moveWithConstraint,
    providers: providersCommand,
    refresh,
    relations,
    relocate: RELOCATE,
    restart,
    'safe-disable': {
      syntax: '<resource id | tag id>... [--brief] [--no-strict] [--simulate [--brief] [--no-strict]] [--force]',
      help:
        'Disable (stop) resources only if no other resource is affected. With --no-strict others may be moved, but ' +
        'not stopped.',
      options: ['brief', 'force', 'no-strict', 'simulate', 'wait'],
      run: safeDisable,
    },
    standards: standardsCommand,
    utilization,
    why,
    clone: cloneCommand(false),
    delete: removal,
    disable: {
      syntax: '<resource id | tag id>... [--safe [--brief] [--no-strict]] [--simulate [--brief] [--no-strict]]',
      help:
        'Disable (stop) resources; with --safe only if no other resource is affected. --simulate only shows the ' +
        'impact.',
      options: ['f', 'force', 'brief', 'safe', 'simulate', 'no-strict', 'wait'],
      run: disableCommand,
    },
    enable: {
      syntax: '<resource id | tag id>...',
      help: 'Enable resources, so that the cluster can start them.',
      options: ['f', 'wait'],
      run: enable,
    },
    group: GROUP,
    manage: {
      syntax: '<resource id | tag id>... [--monitor]',
      help: 'Put resources in managed mode. --monitor also enables their monitors.',
      options: ['f', 'monitor'],
      run: manage,
    },
    meta: {
      syntax: '<resource id | group id | clone id | bundle id> <meta attributes>',
      help: 'Set meta-attributes; an empty value removes one.',
      options: ['f', 'force', 'wait'],
      run: updateMeta,
    },
    defaults: defaultsNoun(RESOURCE_DEFAULTS),
    op: { commands: { ...OPERATIONS.commands, defaults: defaultsNoun(OPERATION_DEFAULTS) } },
    promotable: cloneCommand(true),
    remove: removal,
    unclone,
    ungroup,
    unmanage: {
      syntax: '<resource id | tag id>... [--monitor]',
      help:
        'Put resources in unmanaged mode: the cluster neither starts nor stops them. --monitor also disables their ' +
        'monitors.',
      options: ['f', 'monitor'],
      run: unmanage,
    },
    update: {
      syntax:
        '<resource id> [<option>=<value>]... [op [<operation> <option>=<value>...]...] [meta <option>=<value>...]',
      help: 'Change parameters, operations and meta-attributes of a resource; an empty value removes one.',
      options: ['f', 'force', 'agent-validation', 'wait'],
      run: update,
    },
    config,
    create: {
      syntax:
        '<resource id> [<standard>:[<provider>:]]<type> [<option>=<value>]... [op <operation> <option>=<value>...]... [meta <option>=<value>...] [clone|promotable [<clone id>] [<option>=<value>]... | bundle <bundle id> | --group <group id> [--before|--after <resource id>]]',
      help:
        'Create a resource, alone or in a group, a clone or a bundle. It gets the operations that its agent ' +
        'advises; --no-default-ops omits all but monitor.',
      options: [
        'f',
        'force',
        'disabled',
        'no-default-ops',
        'agent-validation',
        'wait',
        'future',
        'group',
        'before',
        'after',
      ],
      run: create,
    },
    show: {
      ...config,
      hidden: true,
      options: ['f', 'full', 'hide-inactive'],
      run(words, context) {
        const isConfig =
          words.length > 0 || context.has('full') || (context.value('output-format') ?? 'text') !== 'text';
        context.reports.deprecation(
          `This command has been replaced by 'pcs resource ${isConfig ? 'config' : 'status'}'.`,
        );
        return isConfig ? config.run(words, context) : resourceStatus(words, context);
      },
    },
    status: {
      syntax: '[<resource id | tag id>] [node=<node>] [--hide-inactive]',
      help: 'Show the status of resources, optionally filtered by resource, tag or node.',
      options: ['f', 'hide-inactive'],
      run: (words, context) => resourceStatus(words, context),
    },
  },
};
