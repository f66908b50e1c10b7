/** The cases in which we differ from Debian's crmsh and pcs on purpose. Each is in docs/differences.md. */
interface Deliberate {
  readonly reason: string;
  readonly onlyTheirs: readonly string[];
  readonly onlyOurs: readonly string[];
}

/** The facts about the running resource `a`, under this id. */
const resourceAs = (id: string): string[] => [
  `/constraints/rsc_location node=node1 rsc=${id} score=50`,
  `/constraints/rsc_order first=${id} kind=Mandatory then=b`,
  `/resources/${id}/instance_attributes/nvpair name=size value=1`,
  `/resources/${id}/operations/op interval=60s name=monitor`,
  `/resources/primitive class=ocf id=${id} provider=test type=Service`,
  `/tags/both/obj_ref id=${id}`,
  `/tags/tag order ${id},g`,
  `runs ${id}@node1 start 1`,
];

const stopsFirst = (result: readonly string[]): Deliberate => ({
  reason: 'crmsh refuses; we stop the resource and its dependants first, so scripts for our releases keep working',
  onlyTheirs: [...resourceAs('a'), 'exit 1'].sort(),
  onlyOurs: [...result, 'exit 0', 'stop a@node1', 'stop b@node2'].sort(),
});

const DELETES_TRANSIENT_STANDBY: Deliberate = {
  reason: 'crmsh leaves a transient value that overrides a later permanent standby; we delete it',
  onlyTheirs: ['attribute node3 standby off'],
  onlyOurs: [],
};

export const DELIBERATE: Readonly<Record<string, Deliberate>> = {
  'crm configure delete a': stopsFirst(['/tags/tag order g']),
  'crm configure rename a z': stopsFirst(resourceAs('z')),
  'crm_standby -N node3 -l reboot -v on => crm node online node3': DELETES_TRANSIENT_STANDBY,
  'crm node standby node3 reboot => crm node online node3': DELETES_TRANSIENT_STANDBY,
  'fail a node1 => crm cib new s && crm -c s resource cleanup a': {
    reason: 'crmsh cleans up the live cluster; we change only the shadow copy',
    onlyTheirs: [],
    onlyOurs: ['attribute node1 fail-count-a#asyncmon_0 1', 'failed a_last_failure_0'],
  },
  'meta b is-managed false => pcs resource delete b': {
    reason: "both fail, but Debian's pcs leaves the resource disabled; we refuse first, as pcs 0.12 does",
    onlyTheirs: ['/resources/b/meta_attributes/nvpair name=target-role value=Stopped'],
    onlyOurs: [],
  },
  'pcs resource move g node1': {
    reason: "both fail, but Debian's pcs moves the group there and back; we refuse first",
    onlyTheirs: ['stop g1@node1', 'stop g1@node3', 'stop g2@node1', 'stop g2@node3'],
    onlyOurs: [],
  },
};
