/** The findings of verification. Scripts match these codes, so they never change. The reference is generated from here. */

/** A note is advice: it changes no exit status, also with `--strict`. */
export type Level = 'error' | 'warning' | 'note';

export const CODES = {
  // Files and the prompt
  'syntax-invalid': ['error', 'A statement or a file cannot be read.'],
  'continuation-missing': ['error', 'A lost backslash or a blank line cuts a statement in two.'],
  'comment-continued': ['error', 'A comment ends in a backslash, and so hides the next statement.'],
  'words-merged': ['error', 'A backslash without a space before it joins two words.'],
  'backslash-lost': ['error', 'A backslash outside quotes precedes a letter or digit, and is removed.'],
  'quote-typographic': ['error', 'A value begins with a typographic quote, which becomes part of it.'],
  'variable-not-replaced': [
    'note',
    'A file seems to use variables without `--vars`, or the value of one uses another.',
  ],
  'definition-duplicate': ['error', 'An object is defined twice, or two files give an option different values.'],
  'statement-invalid': ['error', 'A statement cannot be added to the configuration.'],
  'agent-not-checked': ['note', "An agent's metadata is not available. A warning if an agent has a similar name."],
  'secret-in-file': ['note', 'A file has a password in clear text.'],
  'files-partial': [
    'note',
    "Files without a property or fence device are checked as a part of the snapshot's configuration.",
  ],

  // The schema
  'schema-unknown': ['warning', '`validate-with` names no known schema, so the CIB cannot be validated.'],
  'schema-violation': ['error', 'The schema does not allow an element, an option or a value.'],
  'id-duplicate': ['error', 'Two elements have the same id.'],
  'option-retired': ['error', 'The schema no longer allows an option.'],
  'reference-missing': ['error', 'An object refers to an id that does not exist. A warning if the schema allows that.'],

  // The scheduler
  'cib-unusable': ['error', 'The CIB cannot be upgraded, or has a newer feature set than this release.'],
  'fence-device-missing': ['error', 'Fencing is enabled without a fence device, so no resource starts.'],
  'setting-ignored': ['error', 'The scheduler ignores a setting, or uses its default. Some cases are warnings.'],
  'resource-ignored': ['error', 'The scheduler cannot use a resource, such as a promotable clone of a systemd unit.'],
  'operation-ignored': ['error', 'A recurring operation repeats another one, or its action cannot recur.'],
  'constraint-ignored': ['error', 'The scheduler cannot use a constraint. Some cases are warnings.'],
  'rule-invalid': ['error', 'A rule cannot be evaluated, so it is never true.'],
  'fencing-disabled': ['error', 'A setting needs fencing, which is disabled. Some cases are warnings.'],
  'node-duplicate': ['warning', 'Two nodes have the same name.'],
  'status-invalid': ['error', 'The scheduler ignores an entry of the status section.'],
  deprecated: ['warning', 'The configuration uses a name or feature that a future release will remove.'],
  'ordering-cycle': ['error', 'Resources wait for each other, so none of them starts.'],
  'transition-stalled': ['error', 'With the current status, the next transition cannot complete.'],

  // Fencing
  'heuristics-unpaired': [
    'warning',
    'A fence device that only tests a condition shares no level with one that fences.',
  ],
  'fence-target-missing': ['warning', 'A fence device cannot select its target, and the configuration gives it none.'],
  'fence-target-ambiguous': [
    'error',
    'A fence device cannot select its target, and the configuration gives it several.',
  ],
  'fence-switch-shared': ['error', 'Fence devices with different targets control the same switch.'],
  'fence-devices-disabled': ['warning', 'Every fence device is disabled, so a lost node blocks recovery.'],
  'node-unfenceable': [
    'warning',
    "No fence device can fence a node. An error if an edit of `pcmk_host_list` or `pcmk_host_map` takes the node's last device.",
  ],
  'watchdog-unsafe': [
    'error',
    'The watchdog timeout would shut nodes down, or leave them without fencing. Force does not accept this.',
  ],
  'level-device-invalid': ['error', 'A fencing level names a resource that is not a fence device.'],

  // The target cluster
  'node-id-conflict': ['error', 'A change gives a node a second id, which can get it fenced.'],
  'node-renamed': [
    'error',
    "A change gives an online node's id another name. A warning in a lab, a copy or an empty cluster.",
  ],
  'cluster-foreign': [
    'error',
    "The name and the nodes are another cluster's. A warning in a lab, a copy or an empty cluster.",
  ],
  'cluster-name-differs': ['warning', '`cluster-name` is not the name of the cluster. A note in `check`.'],
  'secret-missing': [
    'error',
    'A new `lrm://` has no stored secret. A warning if the resource will not start, and a note on a snapshot.',
  ],
  'secret-reused': ['warning', "A new resource's `lrm://` gets the secret of a former resource with its id."],
  'secret-replaced': ['warning', 'A value in clear text replaces the `lrm://` of a secret.'],
  'password-masked': ['error', 'A password is an edited mask, or the mask `******` with no stored value to keep.'],
  'setting-unsupported': ['warning', "The snapshot's Pacemaker lacks a setting, so a commit there would be refused."],

  // Agents
  'agent-missing': ['error', 'An agent is not installed. A warning in `check`, if the snapshot lacks it.'],
  'agent-metadata-invalid': ['error', 'An agent returns no valid metadata.'],
  'parameter-missing': ['error', 'A parameter that the agent requires is not set, or is empty.'],
  'parameter-unknown': ['error', 'The agent has no such parameter.'],
  'parameter-not-unique': [
    'warning',
    'Resources share a value that their agent declares unique. This blocks a commit, except for a `unique-group`.',
  ],
  'operation-unknown': ['error', 'The agent has no such action.'],
  'interval-invalid': ['warning', "A monitor's interval is 0 or not unique, or an action that cannot recur has one."],
  'timeout-short': ['warning', 'A timeout is shorter than the agent advises.'],

  // Settings
  'attribute-unknown': [
    'warning',
    'The cluster has no such property, meta attribute or option of an operation. An error if a known name is nearly the same.',
  ],
  'attribute-misplaced': [
    'error',
    'A meta attribute is in a list where the cluster does not read it. A warning if it was there before.',
  ],
  'health-agent-stops': [
    'warning',
    'A health agent lacks `allow-unhealthy-nodes`, or a member has it instead of its clone or group.',
  ],
  'attribute-overridden': [
    'error',
    "A setting has no effect, because another one takes precedence. A warning if it was there before, and a note in `check` if that depends on Pacemaker's release.",
  ],
  'value-invalid': [
    'error',
    "A value does not fit its option, or in `check` its agent's parameter. A warning for that, and for a score that may name a node attribute.",
  ],
  'duration-invalid': ['error', "An operation's interval, timeout or start delay is not a duration."],
  'date-misread': ['error', 'The cluster reads a year and month as a day of the year: `2031-03` means 3 January.'],
  'duration-misread': ['error', 'The cluster reads only a part of a duration: `1m30s` means one minute.'],
  'rule-never-holds': ['error', 'No date satisfies a condition, such as `hours=22-4` or `weekdays=0`.'],
  'operations-ignored': ['error', "A resource refers to another one's operations, which hide its own."],
  'permission-invalid': [
    'error',
    'An ACL permission has an invalid XPath, or selects a group or clone as `//primitive`.',
  ],

  // Constraints and groups
  'node-unknown': [
    'warning',
    "A constraint, fencing level or parameter names a node that does not exist. An error for a typo of a node's name in a ban, a host list or `initial_primary`.",
  ],
  'pattern-invalid': ['error', "A location's resource pattern is not a valid regular expression."],
  'constraint-on-member': ['warning', 'A constraint names a member instead of its group, clone or bundle.'],
  'order-not-promotable': ['error', 'An order names the promotion of a resource that is not promotable.'],
  'colocation-without-effect': ['error', 'A colocation names a role of a resource that is not promotable.'],
  'colocations-contradict': [
    'error',
    'One colocation puts two resources together, and another apart. Both are mandatory.',
  ],
  'constraint-without-effect': [
    'error',
    'The only set of a colocation or order is not sequential, as in `( a b c )`. A warning for an order of a resource after itself.',
  ],
  'remote-in-group': ['warning', 'A remote connection is in a group, so its node stops with every earlier member.'],

  // Changes
  'side-effect': ['warning', "A change alters another object, as when members lose their group's `priority`."],
  'side-effect-restart': ['warning', 'A change with side effects restarts resources.'],
  'order-left-behind': ['warning', "A member leaves a group, and so loses the group's mandatory order."],
  'removes-running': [
    'warning',
    'A change deletes or renames a running resource. An error if `core.delete_running` is `refuse`.',
  ],
  'removes-blocked': ['error', 'A change deletes or renames a blocked resource, which may get its node fenced.'],
  'stops-unmanaged': [
    'error',
    'A change deletes or renames a resource that is unmanaged or in maintenance, and so stops it.',
  ],
  'fences-node': [
    'error',
    'A change would fence a member, or a node that was stopped cleanly. Force does not accept this.',
  ],
  'second-copy': [
    'error',
    'A resource would start beside a copy that may still run, or the record of that copy would be erased. Force does not accept this.',
  ],
  'unit-enabled': [
    'error',
    'A resource is created or enabled without a clone, and its systemd unit is enabled on this node. A warning if it is created disabled, or uncloned.',
  ],
  'move-banned': [
    'error',
    'A resource is moved to a node from which a location bans it, or a resource that it must run with.',
  ],
  'move-deferred': [
    'warning',
    'A resource is moved to a node that runs no resources now, as in standby, or from which `ban` keeps a resource that it must run with.',
  ],
  'erases-running': [
    'error',
    'A change erases the configuration while resources are running. `cibadmin --erase --force` may do that.',
  ],
  'removes-online-node': [
    'error',
    'A change deletes an online node, which returns without its attributes. A warning if that has none.',
  ],
  'copy-unfinished': ['error', 'An unfinished copy would be probed or stopped, which can stop the original.'],
  'acl-lockout': ['warning', 'After a change, ACLs no longer let its author read the CIB, or change the ACLs.'],
  'discarded-edit': ['warning', 'A merge discards an edit.'],

  // Advice
  'primary-unmonitored': ['note', 'A promotable resource has no monitor for the promoted role.'],
  'address-not-colocated': ['note', 'An address starts after a promotion, but is not colocated with that role.'],
  'promotion-not-awaited': ['note', 'A resource follows the promoted instance, but does not wait for its promotion.'],
  'clones-not-interleaved': ['note', 'Ordered clones lack `interleave`, so one restart affects all nodes.'],
  'replica-unmonitored': ['note', 'A promotable resource has a monitor for the promoted role only.'],
  'clone-follows-single': ['note', 'A clone must run with a resource that is not cloned, so it runs on one node.'],
  'option-repeated': ['note', 'Two sets or statements without rules give a property or default different values.'],
  'ping-unused': ['note', 'No rule reads the attribute of a ping resource.'],
  'resource-unmonitored': ['note', 'A primitive has no monitor.'],
} as const satisfies Record<string, readonly [level: Level, meaning: string]>;

export type FindingCode = keyof typeof CODES;
