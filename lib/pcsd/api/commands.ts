import type { AccessLevel } from '../access.js';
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
  readonly needs: AccessLevel;
  /** @throws BadRequest */
  line(params: Parameters): Line;
  /** Converts the output of `pcs` to the result. Without it, the result is null. */
  result?(output: string): unknown;
}

/** A command without an equivalent in `pcs`. */
export interface NativeCommand {
  readonly needs: AccessLevel;
  /** @throws BadRequest before anything is done, CibError if it cannot be done */
  run(params: Parameters, host: PcsdHost): Promise<void>;
}

const write = (line: PcsLine['line']): PcsLine => ({ needs: 'write', line });
const grant = (line: PcsLine['line']): PcsLine => ({ needs: 'grant', line });
const read = (line: PcsLine['line'], result: (output: string) => unknown): PcsLine => ({
  needs: 'read',
  line,
  result,
});

const option = (name: string, isGiven: boolean): string[] => (isGiven ? [`--${name}`] : []);
const keyword = (name: string, words: readonly string[]): string[] => (words.length > 0 ? [name, ...words] : []);
const optional = (name: string, value: string | undefined): string[] =>
  value === undefined ? [] : [`${name}=${value}`];
const linesOf = (output: string): string[] => output.split('\n').filter(Boolean);

/** `wait` is a boolean or a timeout. */
function waitOption(params: Parameters): string[] {
  try {
    return option('wait', params.flag('wait'));
  } catch {
    return [`--wait=${params.text('wait')}`];
  }
}

const forceOptions = (params: Parameters): string[] => {
  const flags = params.list('force_flags');
  return [...option('force', flags.includes('FORCE')), ...option('skip-offline', flags.includes('SKIP_OFFLINE_NODES'))];
};

/** The API has a flag for each forceable error. Any of them maps to --force. */
const forceIfAny = (params: Parameters, ...names: readonly string[]): string[] =>
  option('force', names.map((name) => params.flag(name)).some(Boolean));

/** `read xpath /cib` for each permission. */
const permissions = (params: Parameters): readonly string[] => params.lists('permission_info_list');

const CREATION_OVERRIDES = [
  'allow_absent_agent',
  'allow_incompatible_clone_meta_attributes',
  'allow_invalid_instance_attributes',
  'allow_invalid_operation',
  'allow_not_suitable_command',
];

/** The common part of the commands that create a resource. */
function createLine(params: Parameters, noun: 'resource' | 'stonith', more: readonly string[]): Line {
  const isResource = noun === 'resource';
  const id = params.text(isResource ? 'resource_id' : 'stonith_id');
  const agent = params.text(isResource ? 'resource_agent_name' : 'stonith_agent_name');
  const operations = params.objects(isResource ? 'operation_list' : 'operations').flatMap((operation) => {
    const name = operation.text('name');
    return ['op', name, ...operation.rest()];
  });
  const options = [
    // Without --future, `group` is not a keyword, and `meta` after `clone` applies to the primitive.
    ...option('future', isResource),
    ...forceIfAny(params, ...CREATION_OVERRIDES),
    ...option('agent-validation', params.flag('enable_agent_self_validation')),
    ...(params.flag('use_default_operations', true) ? [] : ['--no-default-ops']),
    ...option('disabled', params.flag('ensure_disabled')),
    ...waitOption(params),
  ];
  const words = [
    noun,
    'create',
    id,
    agent,
    ...params.pairs('instance_attributes'),
    ...operations,
    ...keyword('meta', params.pairs('meta_attributes')),
    ...more,
  ];
  return { words, options };
}

const enableLine =
  (noun: readonly string[], name: string) =>
  (params: Parameters): Line => ({
    words: [...noun, ...params.list(name)],
    options: waitOption(params),
  });

const manageLine =
  (verb: string) =>
  (params: Parameters): Line => ({
    words: ['resource', verb, ...params.list('resource_or_tag_ids')],
    options: option('monitor', params.flag('with_monitor')),
  });

const moveLine =
  (verb: string) =>
  (params: Parameters): Line => {
    const node = params.optional('node');
    const words = ['resource', verb, params.text('resource_id'), ...(node === undefined ? [] : [node])];
    const options = [...option('promoted', params.flag('master')), ...waitOption(params)];
    return { words: [...words, ...optional('lifetime', params.optional('lifetime'))], options };
  };

const nodeModeLine =
  (flag: 'maintenance' | 'standby', all: boolean) =>
  (params: Parameters): Line => {
    const names = all ? [] : params.list('node_names');
    // Without a name, pcs would act on the local node.
    if (!all && names.length === 0) throw new BadRequest("'node_names' must name at least one node");
    return {
      words: ['node', params.requiredFlag(flag) ? flag : `un${flag}`, ...names],
      options: [...option('all', all), ...waitOption(params)],
    };
  };

const setConstraintLine =
  (kind: string) =>
  (params: Parameters): Line => ({
    words: [
      'constraint',
      kind,
      ...params.objects('resource_set_list').flatMap((set) => ['set', ...set.list('ids'), ...set.pairs('options')]),
      ...keyword('setoptions', params.pairs('constraint_options')),
    ],
    options: forceIfAny(params, 'resource_in_clone_alowed', 'duplication_alowed'),
  });

const alertWords = (params: Parameters): string[] => [
  ...optional('description', params.optional('description')),
  ...keyword('options', params.pairs('instance_attribute_dict')),
  ...keyword('meta', params.pairs('meta_attribute_dict')),
];

const nodeWords = (params: Parameters): string[] =>
  params.objects('nodes').flatMap((node) => {
    const addresses = node.list('addrs').map((address) => `addr=${address}`);
    const devices = node.list('devices').map((device) => `device=${device}`);
    return [node.text('name'), ...addresses, ...optional('watchdog', node.optional('watchdog')), ...devices];
  });

const startOptions = (params: Parameters): string[] => [
  ...option('start', params.flag('start')),
  ...option('enable', params.flag('enable')),
  ...waitOption(params),
  ...option('no-watchdog-validation', params.flag('no_watchdog_validation')),
  ...forceOptions(params),
];

export const API_COMMANDS: Readonly<Record<string, PcsLine | NativeCommand>> = {
  'acl.add_permission': grant((params) => ({
    words: ['acl', 'permission', 'add', params.text('role_id'), ...permissions(params)],
  })),
  'acl.assign_role_to_group': grant((params) => ({
    words: ['acl', 'role', 'assign', params.text('role_id'), 'to', 'group', params.text('group_id')],
  })),
  'acl.assign_role_to_target': grant((params) => ({
    words: ['acl', 'role', 'assign', params.text('role_id'), 'to', 'user', params.text('target_id')],
  })),
  'acl.create_group': grant((params) => ({
    words: ['acl', 'group', 'create', params.text('group_id'), ...params.list('role_list')],
  })),
  'acl.create_role': grant((params) => ({
    words: [
      'acl',
      'role',
      'create',
      params.text('role_id'),
      ...optional('description', params.optional('description') || undefined),
      ...permissions(params),
    ],
  })),
  'acl.create_target': grant((params) => ({
    words: ['acl', 'user', 'create', params.text('target_id'), ...params.list('role_list')],
  })),
  'acl.remove_group': grant((params) => ({ words: ['acl', 'group', 'remove', params.text('group_id')] })),
  'acl.remove_permission': grant((params) => ({
    words: ['acl', 'permission', 'remove', params.text('permission_id')],
  })),
  'acl.remove_role': grant((params) => ({
    words: ['acl', 'role', 'remove', params.text('role_id')],
    options: option('autodelete', params.flag('autodelete_users_groups')),
  })),
  'acl.remove_target': grant((params) => ({ words: ['acl', 'user', 'remove', params.text('target_id')] })),
  'acl.unassign_role_from_group': grant((params) => ({
    words: ['acl', 'role', 'unassign', params.text('role_id'), 'from', 'group', params.text('group_id')],
    options: option('autodelete', params.flag('autodelete_group')),
  })),
  'acl.unassign_role_from_target': grant((params) => ({
    words: ['acl', 'role', 'unassign', params.text('role_id'), 'from', 'user', params.text('target_id')],
    options: option('autodelete', params.flag('autodelete_target')),
  })),
  'alert.add_recipient': write((params) => ({
    words: [
      'alert',
      'recipient',
      'add',
      params.text('alert_id'),
      `value=${params.text('recipient_value')}`,
      ...optional('id', params.optional('recipient_id')),
      ...alertWords(params),
    ],
    options: forceIfAny(params, 'allow_same_value'),
  })),
  'alert.create_alert': write((params) => ({
    words: [
      'alert',
      'create',
      `path=${params.text('path')}`,
      ...optional('id', params.optional('alert_id')),
      ...alertWords(params),
    ],
  })),
  'alert.remove_alert': write((params) => ({ words: ['alert', 'remove', ...params.list('alert_id_list')] })),
  'alert.remove_recipient': write((params) => ({
    words: ['alert', 'recipient', 'remove', ...params.list('recipient_id_list')],
  })),
  'alert.update_alert': write((params) => ({
    words: [
      'alert',
      'update',
      params.text('alert_id'),
      ...optional('path', params.optional('path')),
      ...alertWords(params),
    ],
  })),
  'alert.update_recipient': write((params) => ({
    words: [
      'alert',
      'recipient',
      'update',
      params.text('recipient_id'),
      ...optional('value', params.optional('recipient_value')),
      ...alertWords(params),
    ],
    options: forceIfAny(params, 'allow_same_value'),
  })),
  'cluster.add_nodes': {
    needs: 'full',
    line: (params) => ({ words: ['cluster', 'node', 'add', ...nodeWords(params)], options: startOptions(params) }),
  },
  'cluster.node_clear': write((params) => ({
    words: ['cluster', 'node', 'clear', params.text('node_name')],
    options: forceIfAny(params, 'allow_clear_cluster_node'),
  })),
  'cluster.remove_nodes': {
    needs: 'full',
    line: (params) => ({
      words: ['cluster', 'node', 'remove', ...params.list('node_list')],
      options: forceOptions(params),
    }),
  },
  'cluster_property.set_properties': write((params) => {
    const pairs = params.pairs('cluster_properties');
    const needsGrant = pairs.some((pair) => /^enable-acl=/i.test(pair));
    return { words: ['property', 'set', ...pairs], options: forceOptions(params), needsGrant };
  }),
  'constraint.colocation.create_with_set': write(setConstraintLine('colocation')),
  'constraint.order.create_with_set': write(setConstraintLine('order')),
  'constraint.ticket.create': write((params) => {
    const options = params.object('options');
    const role = options.optional('rsc-role');
    const resource = [...(role ? [role] : []), params.text('resource_id')];
    return {
      words: ['constraint', 'ticket', 'add', params.text('ticket_key'), ...resource, ...options.rest()],
      options: forceIfAny(params, 'resource_in_clone_alowed', 'duplication_alowed'),
    };
  }),
  'constraint.ticket.create_with_set': write(setConstraintLine('ticket')),
  'constraint.ticket.remove': write((params) => ({
    words: ['constraint', 'ticket', 'remove', params.text('ticket_key'), params.text('resource_id')],
  })),
  'fencing_topology.add_level': write((params) => ({
    words: ['stonith', 'level', 'add', params.text('level'), levelTarget(params), ...params.list('devices')],
    options: forceIfAny(params, 'force_device', 'force_node'),
  })),
  'fencing_topology.remove_all_levels': write(() => ({ words: ['stonith', 'level', 'clear'] })),
  'fencing_topology.verify': write(() => ({ words: ['stonith', 'level', 'verify'] })),
  'node.maintenance_unmaintenance_all': write(nodeModeLine('maintenance', true)),
  'node.maintenance_unmaintenance_list': write(nodeModeLine('maintenance', false)),
  'node.standby_unstandby_all': write(nodeModeLine('standby', true)),
  'node.standby_unstandby_list': write(nodeModeLine('standby', false)),
  'resource.ban': write(moveLine('ban')),
  'resource.create': write((params) => createLine(params, 'resource', [])),
  'resource.create_as_clone': write((params) => {
    const id = params.optional('clone_id');
    const options = params.pairs('clone_meta_options');
    return createLine(params, 'resource', ['clone', ...(id === undefined ? [] : [id]), ...keyword('meta', options)]);
  }),
  'resource.create_in_group': write((params) => {
    const adjacent = params.optional('adjacent_resource_id');
    const side = params.flag('put_after_adjacent') ? 'after' : 'before';
    const place = adjacent === undefined ? [] : [side, adjacent];
    return createLine(params, 'resource', ['group', params.text('group_id'), ...place]);
  }),
  'resource.disable': write(enableLine(['resource', 'disable'], 'resource_or_tag_ids')),
  'resource.disable_safe': write((params) => ({
    words: ['resource', 'disable', ...params.list('resource_or_tag_ids')],
    options: ['--safe', ...option('no-strict', !params.flag('strict')), ...waitOption(params)],
  })),
  'resource.enable': write(enableLine(['resource', 'enable'], 'resource_or_tag_ids')),
  'resource.group_add': write((params) => {
    const adjacent = params.optional('adjacent_resource_id');
    const side = params.flag('put_after_adjacent', true) ? 'after' : 'before';
    return {
      words: ['resource', 'group', 'add', params.text('group_id'), ...params.list('resource_id_list')],
      options: [...(adjacent === undefined ? [] : [`--${side}=${adjacent}`]), ...waitOption(params)],
    };
  }),
  'resource.manage': write(manageLine('manage')),
  'resource.move': write(moveLine('move-with-constraint')),
  'resource.move_autoclean': write((params) => {
    const node = params.optional('node');
    const seconds = Number(params.optional('wait_timeout') ?? 0);
    if (!Number.isInteger(seconds)) throw new BadRequest("'wait_timeout' must be an integer");
    return {
      words: ['resource', 'move', params.text('resource_id'), ...(node === undefined ? [] : [node])],
      options: [
        ...option('promoted', params.flag('master')),
        ...option('strict', params.flag('strict')),
        ...(seconds > 0 ? [`--wait=${seconds}`] : []),
      ],
    };
  }),
  'resource.unmanage': write(manageLine('unmanage')),
  'resource.unmove_unban': write((params) => {
    const node = params.optional('node');
    return {
      words: ['resource', 'clear', params.text('resource_id'), ...(node === undefined ? [] : [node])],
      options: [
        ...option('promoted', params.flag('master')),
        ...option('expired', params.flag('expired')),
        ...waitOption(params),
      ],
    };
  }),
  'resource_agent.describe_agent': read(
    (params) => ({ words: ['resource', 'get_resource_agent_info', params.text('agent_name')] }),
    JSON.parse,
  ),
  'resource_agent.get_agent_metadata': read(
    (params) => {
      const name = params.object('agent_name');
      const standard = name.text('standard');
      const provider = name.optional('provider');
      const type = name.text('type');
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
    (params) => ({ words: ['resource', 'agents', ...[params.optional('standard_provider') ?? []].flat()] }),
    linesOf,
  ),
  'resource_agent.list_ocf_providers': read(() => ({ words: ['resource', 'providers'] }), linesOf),
  'resource_agent.list_standards': read(() => ({ words: ['resource', 'standards'] }), linesOf),
  'sbd.disable_sbd': write((params) => ({
    words: ['stonith', 'sbd', 'disable'],
    options: option('skip-offline', params.flag('ignore_offline_nodes')),
  })),
  'scsi.unfence_node': { needs: 'write', run: unfence('fence_scsi', 'node') },
  'scsi.unfence_node_mpath': { needs: 'write', run: unfence('fence_mpath', 'key') },
  'status.full_cluster_status_plaintext': read(
    (params) => ({
      words: ['status'],
      options: [
        ...option('hide-inactive', params.flag('hide_inactive_resources')),
        ...option('full', params.flag('verbose')),
      ],
    }),
    (output) => output.trimEnd(),
  ),
  'stonith.create': write((params) => createLine(params, 'stonith', [])),
  'stonith_agent.describe_agent': read(
    (params) => ({ words: ['stonith', 'get_fence_agent_info', `stonith:${params.text('agent_name')}`] }),
    JSON.parse,
  ),
  'stonith_agent.list_agents': listedAgents('stonith'),
};

/** Lists names and short descriptions. `describe_agent` returns the full metadata. */
function listedAgents(noun: 'resource' | 'stonith') {
  return read(
    (params) => ({
      words: [noun, 'list', ...[params.optional('search') ?? []].flat()],
      options: option('nodesc', !params.flag('describe', true)),
    }),
    (output) =>
      linesOf(output).map((line) => {
        const [name, ...description] = line.split(' - ');
        const shortdesc = description.length === 0 ? null : description.join(' - ');
        return { name, shortdesc, longdesc: null, parameters: [], actions: [] };
      }),
  );
}

function levelTarget(params: Parameters): string {
  const type = params.text('target_type');
  if (type === 'attribute') return `attrib%${params.list('target_value').join('=')}`;
  if (type === 'node' || type === 'regexp') return `${type}%${params.text('target_value')}`;
  throw new BadRequest(`invalid 'target_type' '${type}': expected node, regexp or attribute`);
}
