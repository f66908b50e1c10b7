import type { Need } from '../access.js';
import { BadRequest } from '../files.js';
import type { PcsdHost } from '../host.js';
import type { Parameters } from './parameters.js';
import { unfence } from './scsi.js';

/** The API's commands, each with its equivalent `pcs` command line. */

interface Line {
  readonly words: readonly string[];
  readonly options?: readonly string[];
  /** These arguments also require the `grant` permission. */
  readonly needsGrant?: boolean;
}

export interface PcsLine {
  readonly needs: Need;
  /** @throws BadRequest */
  line(given: Parameters): Line;
  /** Converts the output of `pcs` to the result. Without it, the result is null. */
  result?(output: string): unknown;
}

/** A command without an equivalent in `pcs`. */
export interface OwnCommand {
  readonly needs: Need;
  /** @throws BadRequest before anything is done, CibError if it cannot be done */
  run(given: Parameters, host: PcsdHost): Promise<void>;
}

const write = (line: PcsLine['line']): PcsLine => ({ needs: 'write', line });
const grant = (line: PcsLine['line']): PcsLine => ({ needs: 'grant', line });
const read = (line: PcsLine['line'], result: (output: string) => unknown): PcsLine => ({
  ...{ needs: 'read', line, result },
});

const option = (name: string, isGiven: boolean): string[] => (isGiven ? [`--${name}`] : []);
const keyword = (name: string, words: readonly string[]): string[] => (words.length > 0 ? [name, ...words] : []);
const optional = (name: string, value: string | undefined): string[] =>
  value === undefined ? [] : [`${name}=${value}`];
const linesOf = (output: string): string[] => output.split('\n').filter(Boolean);

/** `wait` is a boolean or a timeout. */
function waitOption(given: Parameters): string[] {
  try {
    return option('wait', given.flag('wait'));
  } catch {
    return [`--wait=${given.text('wait')}`];
  }
}

const forceOptions = (given: Parameters): string[] => {
  const flags = given.list('force_flags');
  return [...option('force', flags.includes('FORCE')), ...option('skip-offline', flags.includes('SKIP_OFFLINE_NODES'))];
};

/** The API has a flag for each forceable error. Any of them maps to --force. */
const forceIfAny = (given: Parameters, ...names: readonly string[]): string[] =>
  option('force', names.map((name) => given.flag(name)).some(Boolean));

/** `read xpath /cib` for each permission. */
const permissions = (given: Parameters): readonly string[] => given.lists('permission_info_list');

const CREATION_OVERRIDES = [
  'allow_absent_agent',
  'allow_incompatible_clone_meta_attributes',
  'allow_invalid_instance_attributes',
  'allow_invalid_operation',
  'allow_not_suitable_command',
];

/** The common part of the commands that create a resource. */
function createLine(given: Parameters, noun: 'resource' | 'stonith', more: readonly string[]): Line {
  const isResource = noun === 'resource';
  const id = given.text(isResource ? 'resource_id' : 'stonith_id');
  const agent = given.text(isResource ? 'resource_agent_name' : 'stonith_agent_name');
  const operations = given.objects(isResource ? 'operation_list' : 'operations').flatMap((operation) => {
    const name = operation.text('name');
    return ['op', name, ...operation.rest()];
  });
  const options = [
    // Without it, `group` is not a keyword, and `meta` after `clone` applies to the primitive.
    ...option('future', isResource),
    ...forceIfAny(given, ...CREATION_OVERRIDES),
    ...option('agent-validation', given.flag('enable_agent_self_validation')),
    ...(given.flag('use_default_operations', true) ? [] : ['--no-default-ops']),
    ...option('disabled', given.flag('ensure_disabled')),
    ...waitOption(given),
  ];
  const words = [
    ...[noun, 'create', id, agent, ...given.pairs('instance_attributes')],
    ...[...operations, ...keyword('meta', given.pairs('meta_attributes')), ...more],
  ];
  return { words, options };
}

const enableLine =
  (noun: readonly string[], name: string) =>
  (given: Parameters): Line => ({
    words: [...noun, ...given.list(name)],
    options: waitOption(given),
  });

const manageLine =
  (verb: string) =>
  (given: Parameters): Line => ({
    words: ['resource', verb, ...given.list('resource_or_tag_ids')],
    options: option('monitor', given.flag('with_monitor')),
  });

const moveLine =
  (verb: string) =>
  (given: Parameters): Line => {
    const node = given.optional('node');
    const words = ['resource', verb, given.text('resource_id'), ...(node === undefined ? [] : [node])];
    const options = [...option('promoted', given.flag('master')), ...waitOption(given)];
    return { words: [...words, ...optional('lifetime', given.optional('lifetime'))], options };
  };

const nodeModeLine =
  (flag: 'maintenance' | 'standby', all: boolean) =>
  (given: Parameters): Line => {
    const names = all ? [] : given.list('node_names');
    // Without a name, pcs would act on the local node.
    if (!all && names.length === 0) throw new BadRequest("'node_names' must name at least one node");
    return {
      words: ['node', given.requiredFlag(flag) ? flag : `un${flag}`, ...names],
      options: [...option('all', all), ...waitOption(given)],
    };
  };

const setConstraintLine =
  (kind: string) =>
  (given: Parameters): Line => ({
    words: [
      ...['constraint', kind],
      ...given.objects('resource_set_list').flatMap((set) => ['set', ...set.list('ids'), ...set.pairs('options')]),
      ...keyword('setoptions', given.pairs('constraint_options')),
    ],
    options: forceIfAny(given, 'resource_in_clone_alowed', 'duplication_alowed'),
  });

const alertWords = (given: Parameters): string[] => [
  ...optional('description', given.optional('description')),
  ...keyword('options', given.pairs('instance_attribute_dict')),
  ...keyword('meta', given.pairs('meta_attribute_dict')),
];

const nodeWords = (given: Parameters): string[] =>
  given.objects('nodes').flatMap((node) => {
    const addresses = node.list('addrs').map((address) => `addr=${address}`);
    const devices = node.list('devices').map((device) => `device=${device}`);
    return [node.text('name'), ...addresses, ...optional('watchdog', node.optional('watchdog')), ...devices];
  });

const startOptions = (given: Parameters): string[] => [
  ...[...option('start', given.flag('start')), ...option('enable', given.flag('enable')), ...waitOption(given)],
  ...[...option('no-watchdog-validation', given.flag('no_watchdog_validation')), ...forceOptions(given)],
];

export const API_COMMANDS: Readonly<Record<string, PcsLine | OwnCommand>> = {
  'acl.add_permission': grant((given) => ({
    words: ['acl', 'permission', 'add', given.text('role_id'), ...permissions(given)],
  })),
  'acl.assign_role_to_group': grant((given) => ({
    words: ['acl', 'role', 'assign', given.text('role_id'), 'to', 'group', given.text('group_id')],
  })),
  'acl.assign_role_to_target': grant((given) => ({
    words: ['acl', 'role', 'assign', given.text('role_id'), 'to', 'user', given.text('target_id')],
  })),
  'acl.create_group': grant((given) => ({
    words: ['acl', 'group', 'create', given.text('group_id'), ...given.list('role_list')],
  })),
  'acl.create_role': grant((given) => ({
    words: [
      ...['acl', 'role', 'create', given.text('role_id')],
      ...[...optional('description', given.optional('description') || undefined), ...permissions(given)],
    ],
  })),
  'acl.create_target': grant((given) => ({
    words: ['acl', 'user', 'create', given.text('target_id'), ...given.list('role_list')],
  })),
  'acl.remove_group': grant((given) => ({ words: ['acl', 'group', 'remove', given.text('group_id')] })),
  'acl.remove_permission': grant((given) => ({ words: ['acl', 'permission', 'remove', given.text('permission_id')] })),
  'acl.remove_role': grant((given) => ({
    words: ['acl', 'role', 'remove', given.text('role_id')],
    options: option('autodelete', given.flag('autodelete_users_groups')),
  })),
  'acl.remove_target': grant((given) => ({ words: ['acl', 'user', 'remove', given.text('target_id')] })),
  'acl.unassign_role_from_group': grant((given) => ({
    words: ['acl', 'role', 'unassign', given.text('role_id'), 'from', 'group', given.text('group_id')],
    options: option('autodelete', given.flag('autodelete_group')),
  })),
  'acl.unassign_role_from_target': grant((given) => ({
    words: ['acl', 'role', 'unassign', given.text('role_id'), 'from', 'user', given.text('target_id')],
    options: option('autodelete', given.flag('autodelete_target')),
  })),
  'alert.add_recipient': write((given) => ({
    words: [
      ...['alert', 'recipient', 'add', given.text('alert_id'), `value=${given.text('recipient_value')}`],
      ...[...optional('id', given.optional('recipient_id')), ...alertWords(given)],
    ],
    options: forceIfAny(given, 'allow_same_value'),
  })),
  'alert.create_alert': write((given) => ({
    words: [
      ...['alert', 'create', `path=${given.text('path')}`, ...optional('id', given.optional('alert_id'))],
      ...alertWords(given),
    ],
  })),
  'alert.remove_alert': write((given) => ({ words: ['alert', 'remove', ...given.list('alert_id_list')] })),
  'alert.remove_recipient': write((given) => ({
    words: ['alert', 'recipient', 'remove', ...given.list('recipient_id_list')],
  })),
  'alert.update_alert': write((given) => ({
    words: [
      'alert',
      'update',
      given.text('alert_id'),
      ...optional('path', given.optional('path')),
      ...alertWords(given),
    ],
  })),
  'alert.update_recipient': write((given) => ({
    words: [
      ...['alert', 'recipient', 'update', given.text('recipient_id')],
      ...[...optional('value', given.optional('recipient_value')), ...alertWords(given)],
    ],
    options: forceIfAny(given, 'allow_same_value'),
  })),
  'cluster.add_nodes': {
    needs: 'full',
    line: (given) => ({ words: ['cluster', 'node', 'add', ...nodeWords(given)], options: startOptions(given) }),
  },
  'cluster.node_clear': write((given) => ({
    words: ['cluster', 'node', 'clear', given.text('node_name')],
    options: forceIfAny(given, 'allow_clear_cluster_node'),
  })),
  'cluster.remove_nodes': {
    needs: 'full',
    line: (given) => ({
      words: ['cluster', 'node', 'remove', ...given.list('node_list')],
      options: forceOptions(given),
    }),
  },
  'cluster_property.set_properties': write((given) => {
    const pairs = given.pairs('cluster_properties');
    const needsGrant = pairs.some((pair) => /^enable-acl=/i.test(pair));
    return { words: ['property', 'set', ...pairs], options: forceOptions(given), needsGrant };
  }),
  'constraint.colocation.create_with_set': write(setConstraintLine('colocation')),
  'constraint.order.create_with_set': write(setConstraintLine('order')),
  'constraint.ticket.create': write((given) => {
    const options = given.object('options');
    const role = options.optional('rsc-role');
    const resource = [...(role ? [role] : []), given.text('resource_id')];
    return {
      words: ['constraint', 'ticket', 'add', given.text('ticket_key'), ...resource, ...options.rest()],
      options: forceIfAny(given, 'resource_in_clone_alowed', 'duplication_alowed'),
    };
  }),
  'constraint.ticket.create_with_set': write(setConstraintLine('ticket')),
  'constraint.ticket.remove': write((given) => ({
    words: ['constraint', 'ticket', 'remove', given.text('ticket_key'), given.text('resource_id')],
  })),
  'fencing_topology.add_level': write((given) => ({
    words: ['stonith', 'level', 'add', given.text('level'), levelTarget(given), ...given.list('devices')],
    options: forceIfAny(given, 'force_device', 'force_node'),
  })),
  'fencing_topology.remove_all_levels': write(() => ({ words: ['stonith', 'level', 'clear'] })),
  'fencing_topology.verify': write(() => ({ words: ['stonith', 'level', 'verify'] })),
  'node.maintenance_unmaintenance_all': write(nodeModeLine('maintenance', true)),
  'node.maintenance_unmaintenance_list': write(nodeModeLine('maintenance', false)),
  'node.standby_unstandby_all': write(nodeModeLine('standby', true)),
  'node.standby_unstandby_list': write(nodeModeLine('standby', false)),
  'resource.ban': write(moveLine('ban')),
  'resource.create': write((given) => createLine(given, 'resource', [])),
  'resource.create_as_clone': write((given) => {
    const id = given.optional('clone_id');
    const options = given.pairs('clone_meta_options');
    return createLine(given, 'resource', ['clone', ...(id === undefined ? [] : [id]), ...keyword('meta', options)]);
  }),
  'resource.create_in_group': write((given) => {
    const adjacent = given.optional('adjacent_resource_id');
    const side = given.flag('put_after_adjacent') ? 'after' : 'before';
    const place = adjacent === undefined ? [] : [side, adjacent];
    return createLine(given, 'resource', ['group', given.text('group_id'), ...place]);
  }),
  'resource.disable': write(enableLine(['resource', 'disable'], 'resource_or_tag_ids')),
  'resource.disable_safe': write((given) => ({
    words: ['resource', 'disable', ...given.list('resource_or_tag_ids')],
    options: ['--safe', ...option('no-strict', !given.flag('strict')), ...waitOption(given)],
  })),
  'resource.enable': write(enableLine(['resource', 'enable'], 'resource_or_tag_ids')),
  'resource.group_add': write((given) => {
    const adjacent = given.optional('adjacent_resource_id');
    const side = given.flag('put_after_adjacent', true) ? 'after' : 'before';
    return {
      words: ['resource', 'group', 'add', given.text('group_id'), ...given.list('resource_id_list')],
      options: [...(adjacent === undefined ? [] : [`--${side}=${adjacent}`]), ...waitOption(given)],
    };
  }),
  'resource.manage': write(manageLine('manage')),
  'resource.move': write(moveLine('move-with-constraint')),
  'resource.unmanage': write(manageLine('unmanage')),
  'resource.unmove_unban': write((given) => {
    const node = given.optional('node');
    return {
      words: ['resource', 'clear', given.text('resource_id'), ...(node === undefined ? [] : [node])],
      options: [
        ...[...option('promoted', given.flag('master')), ...option('expired', given.flag('expired'))],
        ...waitOption(given),
      ],
    };
  }),
  'resource_agent.describe_agent': read(
    (given) => ({ words: ['resource', 'get_resource_agent_info', given.text('agent_name')] }),
    JSON.parse,
  ),
  'resource_agent.get_agent_metadata': read(
    (given) => {
      const name = given.object('agent_name');
      const [standard, provider, type] = [name.text('standard'), name.optional('provider'), name.text('type')];
      const noun =
        standard === 'stonith' ? ['stonith', 'get_fence_agent_info'] : ['resource', 'get_resource_agent_info'];
      return { words: [...noun, [standard, ...(provider === undefined ? [] : [provider]), type].join(':')] };
    },
    (output) => {
      const { standard, provider, type, name: _, default_actions: __, ...metadata } = JSON.parse(output);
      return { name: { standard, provider, type }, ...metadata };
    },
  ),
  'resource_agent.list_agents': listedAgents('resource'),
  'resource_agent.list_agents_for_standard_and_provider': read(
    (given) => ({ words: ['resource', 'agents', ...[given.optional('standard_provider') ?? []].flat()] }),
    linesOf,
  ),
  'resource_agent.list_ocf_providers': read(() => ({ words: ['resource', 'providers'] }), linesOf),
  'resource_agent.list_standards': read(() => ({ words: ['resource', 'standards'] }), linesOf),
  'sbd.disable_sbd': write((given) => ({
    words: ['stonith', 'sbd', 'disable'],
    options: option('skip-offline', given.flag('ignore_offline_nodes')),
  })),
  'scsi.unfence_node': { needs: 'write', run: unfence('fence_scsi', 'node') },
  'scsi.unfence_node_mpath': { needs: 'write', run: unfence('fence_mpath', 'key') },
  'status.full_cluster_status_plaintext': read(
    (given) => ({
      words: ['status'],
      options: [
        ...option('hide-inactive', given.flag('hide_inactive_resources')),
        ...option('full', given.flag('verbose')),
      ],
    }),
    (output) => output.trimEnd(),
  ),
  'stonith.create': write((given) => createLine(given, 'stonith', [])),
  'stonith_agent.describe_agent': read(
    (given) => ({ words: ['stonith', 'get_fence_agent_info', `stonith:${given.text('agent_name')}`] }),
    JSON.parse,
  ),
  'stonith_agent.list_agents': listedAgents('stonith'),
};

/** Lists names and short descriptions. `describe_agent` returns the full metadata. */
function listedAgents(noun: 'resource' | 'stonith') {
  return read(
    (given) => ({
      words: [noun, 'list', ...[given.optional('search') ?? []].flat()],
      options: option('nodesc', !given.flag('describe', true)),
    }),
    (output) =>
      linesOf(output).map((line) => {
        const [name, ...description] = line.split(' - ');
        const shortdesc = description.length === 0 ? null : description.join(' - ');
        return { name, shortdesc, longdesc: null, parameters: [], actions: [] };
      }),
  );
}

function levelTarget(given: Parameters): string {
  const type = given.text('target_type');
  if (type === 'attribute') return `attrib%${given.list('target_value').join('=')}`;
  if (type === 'node' || type === 'regexp') return `${type}%${given.text('target_value')}`;
  throw new BadRequest(`invalid 'target_type' '${type}': expected node, regexp or attribute`);
}
