/** How this tree is meant to differ from the previous release. The release procedure empties the list. */
import type { Intended } from './review.js';

export const INTENDED: readonly Intended[] = [
  {
    reason: 'A failed fencing is repeated until it succeeds, so the cluster recovers when its device does.',
    line: /\bproperty (?:config|show|list|defaults)\b/,
    changes: /^stdout: (?:-(?:fencing|stonith)-max-attempts=10|\+(?:fencing|stonith)-max-attempts=INFINITY)\b/,
  },
  {
    reason: 'The metadata has the new default of fencing-max-attempts, and the new rule of fencing-race-delay.',
    line: /\bproperty (?:describe --output-format=json|get_cluster_properties_definition)$/,
    changes: /^stdout: [-+]\{.*"name": "fencing-max-attempts"/,
  },
  {
    reason: 'The descriptions of the options say the same.',
    line: /\bproperty describe\b|--list-options\b/,
    changes:
      /^stdout: [-+].*(?:failed fencing attempts after which|With two_node, the node with the higher id waits|Default: (?:10|INFINITY)$|score \(default: "(?:10|INFINITY)"\)$)/,
  },
  {
    reason: 'pcs gives the members of a dissolved group its constraints, so they keep their bans and prerequisites.',
    line: /\bresource (?:ungroup|group (?:delete|remove))\b/,
    changes:
      /^cib: \+<\/?(?:rsc_(?:location|colocation|order)|resource_set|resource_ref)\b|^stderr: (?:-Removing Constraint - |\+modified \w+:[\w-]+ from |\+hanging acl_permission:)/,
  },
  {
    reason: 'The pins of a relocation have the temporary score, so a backup from that time does not restore them.',
    line: /\bresource relocate\b/,
    changes:
      /^stdout: (?:-\+ location pcs-relocate-\S+ .*\binf|\+\+ location pcs-relocate-\S+ .*\b1000001): \S+$|^stderr: [-+]Plan id: /,
  },
  {
    reason: 'An order of a resource after itself is harmless, so it is stored with a warning.',
    line: /\bconfigure order \S+ (?:\S+: )?([\w-]+)(?::start)? \1(?::start)?(?: |$)/,
    // The write also reformats the file.
    changes: /^status: 1 -> 0$|^cib: |^stderr: (?:-ERROR|\+WARNING): .*this order has no effect/,
  },
  {
    reason: 'A refusal names the code that accepts this one finding, so that a script need not force all.',
    line: /\bcrm\b/,
    changes:
      /^stderr: (?:\+ERROR: .*verification failed; nothing was changed \(--override [a-z,-]+ accepts this\)|-ERROR: .*verification failed; nothing was changed \((?:--force|`force`) commits anyway\))$/,
  },
  {
    reason: 'A node without a fence device gets a warning, before its failure blocks the recovery.',
    line: /\bcrm\b/,
    changes: /^stderr: \+WARNING: no fence device can fence [\w, ]+, so a failure there would block recovery$/,
  },
  {
    reason:
      'why prints no Fix line unless it has a fix, and begins with the word that the other views have for the state.',
    line: /\bresource why\b/,
    changes:
      /^stdout: (?:-Fix: +no single change was found that would resolve this|[-+]\S+ is (?:not running|stopped), and no start is scheduled\.)$/,
  },
  {
    reason: 'A running cluster upgrades from 0.10.0, so the protocol of 0.9.0 is gone.',
    line: /\bmetronome --version\b/,
    changes: /^stdout: (?:-Build BUILD, protocol 5-6|\+Build BUILD, protocol 6-7), store format 2$/,
  },
  {
    reason: "A move or ban that names a clone's member applies to the clone, which the scheduler always follows.",
    line: /\b(?:crm_resource .*(?:--move|--ban|-M|-B)|resource (?:move|ban))\b/,
    changes: /^cib: [-+]<rsc_location id="cli-(?:prefer|ban)-[\w-]+" rsc="[\w-]+" role="/,
  },
];
