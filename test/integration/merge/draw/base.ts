/** Base configurations. Objects have names of two letters (`oracle/names.ts`), of which the first tells the kind. */
import type { Random } from '../../../simulator/random.js';

export const AGENT = 'ocf:test:Dummy';

export interface Base {
  readonly schema: string;
  readonly statements: readonly string[];
  /** The objects that the cases on this base are about. */
  readonly subjects: readonly string[];
}

const PRIMITIVE = [
  `primitive pa ${AGENT} params state=pa one=1 two=1 op monitor interval=10s timeout=20s`,
  `primitive pa ${AGENT} params state=pa one=1 meta priority=1 op start interval=0 timeout=20s op monitor interval=10s timeout=20s op monitor interval=30s timeout=40s`,
  `primitive pa ${AGENT} params rule #uname eq n1 one=2 params rule #uname eq n2 one=3 two=3 params state=pa one=1`,
  `primitive pa ${AGENT} params 2: rule rack eq 1 or site eq 1 one=2 params 1: state=pa one=1 op monitor interval=10s`,
  `primitive pa ${AGENT} params state=pa one=1 meta target-role=Stopped op monitor interval=10s role=Promoted timeout=20s op monitor interval=30s role=Unpromoted timeout=20s`,
];

const ACLS = [
  'role ra read ref:pa\nrole rb write ref:pb\nacl_target ua ra\nacl_group va rb',
  'role ra read ref:pa deny ref:pb\nrole rb read xpath://nodes\nacl_target ua ra rb\nacl_target ub rb\nacl_group va ra',
];

/** Each line lists alternatives, of which a base has one. */
const ALWAYS: readonly (readonly string[])[] = [
  ['node 1: n1', 'node 1: n1 attributes rack=1 site=1 utilization cpu=1'],
  ['node 2: n2', 'node 2: n2 attributes rack=2'],
  PRIMITIVE,
  [
    `primitive pb ${AGENT}`,
    `primitive pb ${AGENT} params state=pb meta target-role=Stopped utilization cpu=1`,
    `primitive pb ${AGENT} params state=pb params one=1 two=1 op monitor interval=10s timeout=20s`,
  ],
  [`primitive pc ${AGENT} params state=pc`, `primitive pc ${AGENT} params state=pc one=1 op monitor interval=10s`],
  ['property stonith-enabled=false', 'property stonith-enabled=false batch-limit=1 migration-limit=1'],
];

const member = (id: string): string => `primitive ${id} ${AGENT} params state=${id}`;

/** Each line lists alternatives, of which a base has one or none. */
const SOMETIMES: readonly (readonly string[])[] = [
  [
    `${member('pd')}\n${member('pe')}\ngroup ga pd pe`,
    `${member('pd')}\n${member('pe')}\n${member('pf')}\ngroup ga pd pe pf meta priority=1`,
    `${member('pd')}\n${member('pe')}\ngroup ga pd pe\nclone cb ga\nlocation lc cb 100: n1`,
  ],
  [
    `${member('pg')}\nclone ca pg meta clone-max=2`,
    `${member('pg')}\nclone ca pg meta promotable=true\norder oc Mandatory: ca:promote pa:start`,
  ],
  [
    `rsc_template ta ${AGENT} params one=1 op monitor interval=10s timeout=20s\nprimitive ph @ta params state=ph`,
    `rsc_template ta ${AGENT} params one=1 two=1`,
  ],
  [
    `primitive pi ${AGENT} params $id=sa one=1 two=1\nprimitive pj ${AGENT} params $id-ref=sa meta priority=1`,
    `primitive pi ${AGENT} meta $id=sd priority=1 meta $id=se priority=1`,
  ],
  [
    'bundle ba docker image=one replicas=1 network control-port=3121 port-mapping port=80 port-mapping port=81 internal-port=91 storage storage-mapping source-dir=/one target-dir=/one options=rw',
    `${member('pk')}\nbundle ba podman image=one network control-port=3121 port-mapping port=80 storage storage-mapping source-dir=/one target-dir=/one storage-mapping source-dir=/two target-dir=/two options=ro primitive pk`,
  ],
  ['location la pa 100: n1', 'location la pa role=Started 100: n1', 'location la { pa pb } 100: n1'],
  ['location lb pb rule 100: rack eq 1 or site eq 1', 'location lb pa rule -inf: not_defined rack and site eq 2'],
  ['colocation ka inf: pa pb', 'colocation ka 100: pa pb pc', 'colocation ka inf: ( pa pb ) pc'],
  ['order oa Mandatory: pa pb', 'order oa Optional: pa:start pb:start symmetrical=false'],
  [
    'order ob Mandatory: ( pa pb ) pc',
    'order ob Mandatory: pa pb pc',
    'order ob Mandatory: [ pa pb ] ( pc )',
    `${member('pl')}\norder ob Mandatory: ( pa pb pl ) pc`,
  ],
  ['rsc_ticket ia site1: pa loss-policy=stop', 'rsc_ticket ia site1: pa pb loss-policy=fence'],
  ['tag ya pa pb', 'tag ya pa pb pc', 'tag ya pb pc\nlocation ld ya 100: n2'],
  [
    'primitive fa stonith:fence_test params state=fa\nprimitive fb stonith:fence_test params state=fb\nfencing_topology n1: fa fb n2: fb',
    'primitive fa stonith:fence_test params state=fa\nprimitive fb stonith:fence_test params state=fb\nfencing_topology n1: fa,fb n2: fa',
  ],
  [
    'rsc_defaults resource-stickiness=1 priority=1',
    'rsc_defaults sb: rule date gt 2020-01-01 priority=2\nrsc_defaults priority=1',
  ],
  ['op_defaults timeout=20s', 'op_defaults timeout=20s record-pending=true'],
  ['property sc: batch-limit=2 node-action-limit=1', 'property sc: rule date gt 2020-01-01 migration-limit=2'],
  [
    'alert aa /bin/one meta timeout=20s to { /to1 meta timeout=20s } to { /to2 }',
    'alert aa /bin/one attributes one=1 select nodes to { /to1 attributes one=1 }',
  ],
  ACLS,
];

/** Statements that an upgrade to the newest schema rewrites. */
const LEGACY: readonly (readonly string[])[] = [
  [`${member('pm')}\nms ma pm meta notify=true`, `${member('pm')}\nms ma pm\ncolocation kb inf: pc ma:Master`],
  ['location le pc rule 100: rack eq 1 rule -inf: site eq 2'],
];

/** Primitives and ACLs have the most parts, so they come up more often. */
const THEMES = [...ALWAYS, PRIMITIVE, PRIMITIVE, ...SOMETIMES, ACLS, ACLS, ...LEGACY];

/** The section of the CIB that a statement without an id belongs to. */
const SECTIONS: Readonly<Record<string, string>> = {
  property: 'crm_config',
  rsc_defaults: 'rsc_defaults',
  op_defaults: 'op_defaults',
  fencing_topology: 'fencing-topology',
};

function subjectOf(statement: string): string {
  const [keyword = '', id = '', name = ''] = statement.split(' ');
  return SECTIONS[keyword] ?? (keyword === 'node' ? name : id);
}

/** @param number selects the theme, so that a short run meets every one */
export function drawBase(random: Random, number: number): Base {
  const theme = THEMES[number % THEMES.length] as readonly string[];
  const isLegacy = LEGACY.includes(theme) || random.chance(0.2);
  const optional = [...SOMETIMES, ...(isLegacy ? LEGACY : [])].filter((each) => each === theme || random.chance(0.2));
  const chosen = new Map([...ALWAYS, ...optional].map((alternatives) => [alternatives, random.pick(alternatives)]));
  const about = (chosen.get(theme) as string).split('\n');
  // The primitives of a theme with other statements are only there to be used by those.
  const main = about.filter((statement) => !statement.startsWith('primitive '));
  return {
    schema: isLegacy ? 'pacemaker-3.9' : 'pacemaker-4.0',
    statements: [...chosen.values()],
    subjects: (main.length > 0 ? main : about).map(subjectOf),
  };
}
