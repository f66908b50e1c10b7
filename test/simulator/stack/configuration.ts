import { cibWith, meta, pairs, primitive } from '../../harness/cib.js';
import type { Random } from '../random.js';

export const REMOTE = 'far';

/** A cluster's configuration, and what must hold for its resources. */
export interface Configuration {
  readonly nodes: number;
  readonly cib: string;
  /** Each runs on at most one node. */
  readonly exclusive: readonly string[];
  /** The second runs only where the first does. */
  readonly dependencies: readonly (readonly [string, string])[];
  /** Each runs on all cluster nodes. */
  readonly cloned: readonly string[];
  /** Each is promoted on at most one node. */
  readonly promotable: readonly string[];
  readonly hasRemote: boolean;
}

const monitor = (id: string, seconds: number, more = ''): string =>
  `<op id="${id}-${seconds}" name="monitor" interval="${seconds}s" timeout="20s" ${more}/>`;
const service = (id: string, inside = '', operations = ''): string =>
  primitive(id, `${inside}<operations>${monitor(id, 10)}${operations}</operations>`);
const prefers = (id: string, node: string, score: number | string, more = ''): string =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="${score}" ${more}/>`;

export function drawConfiguration(random: Random, hasFencing: boolean): Configuration {
  const nodes = random.pick(hasFencing ? [2, 3, 3, 3, 4, 5] : [3, 4, 5]);
  const resources = ['<primitive id="fence" class="stonith" type="fence_simulated"/>'];
  const constraints: string[] = [];
  const [exclusive, cloned, promotable]: [string[], string[], string[]] = [['a', 'b'], [], []];
  if (random.chance(0.5)) resources.push(`<group id="g">${service('a')}${service('b')}</group>`);
  else {
    resources.push(service('a'), service('b'));
    constraints.push(
      '<rsc_order id="after" first="a" then="b"/>',
      '<rsc_colocation id="with" rsc="b" with-rsc="a" score="INFINITY"/>',
    );
  }
  if (random.chance(0.25)) {
    cloned.push('c');
    resources.push(`<clone id="c-clone">${service('c')}</clone>`);
  }
  if (random.chance(0.35)) {
    cloned.push('db');
    promotable.push('db');
    const options = meta('db-clone', { promotable: 'true', notify: String(random.chance(0.7)) });
    resources.push(`<clone id="db-clone">${options}${service('db', '', monitor('db', 9, 'role="Promoted"'))}</clone>`);
    for (let id = 1; id <= nodes + 1; id++)
      constraints.push(prefers('db-clone', `node${id}`, 10 + random.below(90), 'role="Promoted"'));
  }
  if (hasFencing && random.chance(0.35)) {
    exclusive.push('vm');
    resources.push(service('vm', meta('vm', { 'allow-migrate': 'true' })));
  }
  const hasRemote = hasFencing && random.chance(0.25);
  if (hasRemote) {
    exclusive.push('r');
    const operations = `<operations>${monitor(REMOTE, 10)}</operations>`;
    resources.push(
      `<primitive id="${REMOTE}" class="ocf" provider="pacemaker" type="remote">${operations}</primitive>`,
    );
    resources.push(service('r'));
    constraints.push(prefers('r', REMOTE, 1000));
  }
  const options = {
    'stonith-enabled': String(hasFencing),
    'stonith-max-attempts': 1000,
    'dc-deadtime': '15s',
    'no-quorum-policy': random.pick(['stop', 'stop', 'freeze', 'demote']),
    // A low limit lets a fault fall between any two actions.
    'batch-limit': random.pick([0, 0, 0, 1, 2]),
  };
  const defaults = meta('defaults', { 'failure-timeout': '45s', 'resource-stickiness': random.pick([0, 100]) });
  const cib = cibWith({
    crm_config: pairs('cluster_property_set', 'o', options),
    resources: resources.join(''),
    constraints: constraints.join(''),
  })
    .replace('</configuration>', `<rsc_defaults>${defaults}</rsc_defaults>$&`)
    // Loading a schema takes real time, which would make runs irreproducible.
    .replace(/validate-with="[^"]*"/, 'validate-with="none"');
  return { nodes, cib, exclusive, dependencies: [['a', 'b']], cloned, promotable, hasRemote };
}
