/** Help texts for the commands that define objects, by keyword. */
export interface Description {
  readonly summary: string;
  readonly usage: string;
  readonly help?: string;
  readonly examples?: readonly string[];
}

const ATTRIBUTES = '[$id=<id>] [<score>:] [rule <rule> ...] <attribute>=<value> ... | $id-ref=<id>';
const SETS = `where <list> is ${ATTRIBUTES}`;

export const DESCRIPTIONS: Readonly<Record<string, Description>> = {
  node: {
    summary: 'Define a node',
    usage: `[<id>:] <name>[:member|remote] [description=<text>]\n  [attributes <list>] [utilization <list>]\n  ${SETS}`,
    help: "Sets a node's permanent attributes, which rules can test, and its capacity. For an existing node, the attributes are added to its current ones.\n\nThis adds no host to the cluster: nodes are created automatically when they join. Capacity counts only if the property placement-strategy is set.",
    examples: ['node n1 attributes standby=on', 'node n1 utilization memory=4096'],
  },
  rsc_template: {
    summary: 'Define a resource template',
    usage: `<id> [<class>:[<provider>:]]<type> [description=<text>]\n  [params <list>] [meta <list>] [utilization <list>]\n  [op <operation> [<attribute>=<value> ...] ...]\n  ${SETS}`,
    help: "A primitive that names `@<id>` instead of an agent inherits the template's agent, parameters, meta attributes and operations, and can override the last three. A template does not run.\n\nChanging a parameter here affects every primitive that inherits it, and a constraint on the template applies to all of them.",
    examples: ['rsc_template vm ocf:heartbeat:Xen op monitor interval=60s'],
  },
  primitive: {
    summary: 'Define a primitive resource',
    usage: `<id> {[<class>:[<provider>:]]<type>|@<template>} [description=<text>]\n  [[params] <list>] [meta <list>] [utilization <list>]\n  [operations {$id=<id>|$id-ref=<id>}]\n  [op <operation> [<attribute>=<value> ...] [op_params <list>] [op_meta <list>] ...]\n  ${SETS}`,
    help: 'A service that one agent starts, stops and monitors. `params` go to the agent (see `ra info`), and `meta` attributes to the cluster. The class defaults to ocf, and the provider is detected. Unrecognized operation options are passed to the agent.\n\nThe commit adds the monitor that the agent advises if the primitive has none, and an advised timeout where the default is shorter. To have no monitor, write `op monitor enabled=false`. A stop that exceeds its timeout gets the node fenced.',
    examples: [
      'primitive vip IPaddr2 ip=192.168.1.10 op monitor interval=10s',
      'primitive web1 @web params port=8080',
      'primitive worker Dummy utilization memory=2048',
    ],
  },
  bundle: {
    summary: 'Define a container bundle',
    usage:
      '<id> {docker|podman|rkt} image=<image> [<option>=<value> ...]\n  [network [<option>=<value> ...] [port-mapping <option>=<value> ...] ...]\n  [storage storage-mapping <option>=<value> ... ...]\n  [meta <list>] [params <list>] [primitive <resource>]',
    help: 'Runs `replicas` containers of an image, each with its own address and storage, and optionally a primitive inside each.\n\nA primitive needs pacemaker-remoted in the image, and `ip-range-start` or `control-port`. Constraints name the bundle, not the primitive.',
    examples: ['bundle b podman image=web replicas=3 network ip-range-start=10.0.0.100 primitive web'],
  },
  group: {
    summary: 'Define a group: resources that start in order on the same node',
    usage: `<id> <resource> [<resource> ...] [description=<text>] [meta <list>] [params <list>]\n  ${SETS}`,
    help: 'Members start from left to right, and stop in reverse. Each depends on all those before it, so stopping or restarting one does the same to those after it.\n\nA member that cannot stay on its node moves the whole group, unless it has meta critical=false.',
    examples: ['group web vip apache'],
  },
  ms: {
    summary: 'Define a master/slave resource (legacy)',
    usage: `<id> <resource> [description=<text>] [meta <list>] [params <list>]\n  ${SETS}`,
    help: 'New schemas have promotable clones instead: see `clone` and its attribute promotable=true.',
  },
  clone: {
    summary: 'Define a clone: a resource that runs on several nodes',
    usage: `<id> <resource> [description=<text>] [meta <list>] [params <list>]\n  ${SETS}`,
    help: 'Runs an instance of a primitive or group on each node, up to `clone-max`. With meta promotable=true, `promoted-max` instances (default: 1) are promoted, by the scores that the agent sets.\n\nConstraints name the clone, not its primitive. A promotable primitive needs a monitor for each role, with different intervals. This command adds interleave=true, but a statement in a file does not. Without it, an order between two clones waits for the instances on all nodes.',
    examples: ['clone c-dlm dlm meta interleave=true', 'clone c-drbd drbd meta promotable=true notify=true'],
  },
  tag: {
    summary: 'Define a tag for several objects',
    usage: '<id>: <resource> [<resource> ...]',
    help: 'Names several objects at once, for `show tag:<id>`, `resource start` and `stop`, and constraints.\n\nUnlike a group, a tag neither orders its members nor keeps them together.',
    examples: ['tag web: vip apache'],
  },
  location: {
    summary: 'Define a location constraint',
    usage:
      '<id> {<resource>|/<pattern>/|{ <resource sets> }} [role=<role>] [resource-discovery=<when>]\n  {<score>: <node> | rule <rule> [rule <rule> ...]}',
    help: 'Adds a score for running the resource on a node, or on each node that a rule matches. The node with the highest sum wins; a negative sum excludes it.\n\n`inf` does not pin the resource: it still fails over. To keep it off a node, use `-inf`. A preference that exceeds the stickiness moves the resource back when the node returns.\n\nRules are explained by `help RuleExpressions`, sets by `help Resourcesets`.',
    examples: [
      'location l1 vip 100: n1',
      'location l2 vip rule -inf: not_defined pingd or pingd lte 0',
      'location l3 vip rule -inf: #uname eq n1 and date spec hours=9-16 weekdays=1-5',
    ],
  },
  colocation: {
    summary: 'Define a colocation constraint',
    usage:
      '<id> <score>: <resource>[:<role>] <with resource>[:<role>] [node-attribute=<attribute>]\n  <id> <score>: <resource sets> [node-attribute=<attribute>]',
    help: 'The first resource follows the second: with `inf: web fs`, web runs where fs runs, and stops if fs cannot run; fs runs without web. A negative score keeps them apart, and a finite score is only a preference.\n\nWith three or more resources the direction is that of a group: in `inf: fs db web`, each follows the one before it. `-inf: a b c` keeps three resources apart; in parentheses, they would not affect each other. A colocation does not order the starts; add an `order` for that.',
    examples: ['colocation c1 inf: web fs', 'colocation c2 -inf: a b'],
  },
  order: {
    summary: 'Define an ordering constraint',
    usage:
      '<id> [{Mandatory|Optional|Serialize|<score>}:] <first>[:<action>] <then>[:<action>] [symmetrical=<bool>]\n  <id> [<kind>:] <resource sets> [symmetrical=<bool>]',
    help: 'The second resource starts after the first, and stops before it. With Mandatory, the default, it cannot run without the first, and restarts with it. Optional applies only if both act in the same transition; Serialize only keeps their actions from overlapping.\n\nAn order does not put them on one node; add a `colocation`, which names the two the other way round. The second action defaults to the first, so write `db:promote web:start`.',
    examples: ['order o1 Mandatory: fs web', 'order o2 Optional: ( a b ) c'],
  },
  rsc_ticket: {
    summary: 'Define a ticket constraint',
    usage: '<id> <ticket>: <resource>[:<role>] [<resource>[:<role>] ...]\n  [loss-policy={stop|demote|fence|freeze}]',
    help: 'The resources run, or have the role, only while the ticket is granted to this site. `loss-policy` (default: stop) applies when it is revoked.\n\nA ticket that was never granted counts as revoked, so grant it before you constrain running resources.',
    examples: ['rsc_ticket t1 site-a: web loss-policy=fence'],
  },
  fencing_topology: {
    summary: 'Define the fencing levels of nodes',
    usage:
      '<devices> [<devices> ...]\n  <target> <devices> [<devices> ...] [<target> ...]\n  where <devices> is <device>[,<device> ...]\n  and <target> is <node>: | pattern:<pattern> | attr:<name>=<value>',
    help: 'Devices joined by commas form one fencing level, in which all must succeed. Levels are separated by spaces and tried in order.\n\nOnce a node has levels, no other device fences it. Put both outlets of a redundant power supply in one level, or the node stays on.',
    examples: ['fencing_topology n1: ipmi1 pdu1,pdu2 n2: ipmi2'],
  },
  property: {
    summary: 'Set cluster properties, or list their names',
    usage: '[<id>:] [rule <rule> ...] <option>=<value> [<option>=<value> ...]',
    help: 'Sets options of the whole cluster; those that are not named keep their values. `property <option> --help` describes one.\n\nWhile fencing-enabled (formerly stonith-enabled) is true, the default, no resource starts before a fence device exists. With false, a partition can run a resource twice.',
    examples: ['property fencing-enabled=true', 'property no-quorum-policy=stop'],
  },
  rsc_defaults: {
    summary: 'Set resource defaults',
    usage: '[<id>:] [rule <rule> ...] <attribute>=<value> [<attribute>=<value> ...]',
    help: "Sets meta attributes for every resource that does not have them itself, from its parent or from a template.\n\nThey also apply to fence devices, so target-role=Stopped here disables fencing. A group's stickiness is the sum of its members'.",
    examples: ['rsc_defaults resource-stickiness=100'],
  },
  op_defaults: {
    summary: 'Set operation defaults',
    usage: '[<id>:] [rule <rule> ...] <attribute>=<value> [<attribute>=<value> ...]',
    help: 'Sets attributes for every operation that does not have them itself. It creates no monitors.\n\nWithout a timeout here or on the operation, an action gets the longer of 20s and what its agent advises. A timeout here replaces that advice, but does not shorten a stop or a demotion.',
    examples: ['op_defaults timeout=60s'],
  },
  role: {
    summary: 'Define an ACL role',
    usage:
      '<id> {read|write|deny} <target> [{read|write|deny} <target> ...]\n  where <target> is xpath:<xpath> | ref:<id> | type:<element> [attr:<attribute>]\n  or a short name: meta, params, utilization, location, property, node, nodeattr, nodeutil, status, cib',
    help: 'A permission covers the matching elements and everything inside them; the one on the nearest element wins. Whatever no role grants is denied.\n\nRoles have no effect until `property enable-acl=true`. Most commands also need to read the CIB: add `read cib`.',
    examples: ['role operator write meta:vip:target-role read cib'],
  },
  acl_target: {
    summary: 'Assign ACL roles to a user',
    usage: '<user> [<role> ...]',
    help: 'Gives a system account the permissions of the roles.\n\nThe account must be in the group haclient. root and hacluster are never restricted.',
    examples: ['acl_target joe operator'],
  },
  acl_group: {
    summary: 'Assign ACL roles to a group',
    usage: '<group> [<role> ...]',
    help: 'Gives every member of a system group the permissions of the roles.\n\nEach member must also be in the group haclient.',
  },
  user: {
    summary: 'Assign ACL roles or permissions to a user (legacy)',
    usage: '<user> {role:<role> ... | {read|write|deny} <target> ...}',
    help: 'For schemas before pacemaker-2.0; later ones have `acl_target`.',
  },
  alert: {
    summary: 'Define an alert',
    usage:
      '<id> <path> [attributes <list>] [meta <list>]\n  [select {nodes|fencing|resources|attributes [{ <attribute> ... }]} ...]\n  [to [{] <recipient> [attributes <list>] [meta <list>] [}] ...]',
    help: 'Runs a program for node, fencing and resource events, once for each recipient, with the event in CRM_alert_* variables. Attribute changes need `select attributes`.\n\nThe program runs as hacluster, and must exist on every node.',
    examples: ['alert mail /usr/share/alerts/mail.sh to admin@example.com'],
  },
};
