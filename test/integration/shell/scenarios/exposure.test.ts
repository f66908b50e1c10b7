/** `impact` simulates only the resources that are tied to a change. Its warnings must be those of two whole audits. */
import t from 'tap';
import type { Element } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { audit } from '../../../../lib/prediction/audit.js';
import { addedExposures } from '../../../../lib/prediction/exposure.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { baselineOf } from '../../../lib/prediction/baseline.js';
import { clusterOf } from '../../../lib/scenarios/cluster.js';
import { drawLayout } from '../../../long/prediction/layouts.js';
import { Random } from '../../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../../simulator/seeds.js';

const outagesOf = (cib: Element): string[] =>
  [...audit(baselineOf(cib), { nodes: true, resources: false })].flatMap(({ failure, down, unpromoted }) =>
    [...down, ...unpromoted].map((service) => `${failure.node} ${service}`),
  );

/** In this layout, a colocation of other resources sends a clone's only instance to a node that cannot promote it. */
const TIE_SEED = 27010637;

for (const seed of new Set([...Array.from({ length: seedsOr(3) }, (_, at) => FIRST_SEED + at), TIE_SEED])) {
  t.test(`SEED=${seed}`, async (t) => {
    const statements = drawLayout(new Random(seed)).statements.join('\n').replace('=utilization', '=default');
    const wanted = parseXml((await clusterOf(t.testdir(), statements, { nodes: 0 })).saved());
    const constraintsOf = (cib: Element) => cib.child('configuration')?.child('constraints');
    for (const constraint of constraintsOf(wanted)?.elements() ?? []) {
      const without = wanted.clone();
      constraintsOf(without)?.child(constraint.name, constraint.id)?.remove();
      const { cib: base, run } = baselineOf(without);
      const changed = base.clone();
      constraintsOf(changed)?.append(constraint.clone());
      const change = {
        base,
        cib: changed,
        now: run.now,
        after: schedule(changed, { now: run.now }),
      };
      const warned = addedExposures(change, undefined).flatMap(({ node, resources }) =>
        resources.flatMap((id) => (id === 'g' ? ['g1', 'g2'] : id)).map((service) => `${node} ${service}`),
      );
      const old = outagesOf(base);
      t.same(
        warned.sort(),
        outagesOf(changed)
          .filter((each) => !old.includes(each))
          .sort(),
        `adding ${constraint.id}`,
        { statements },
      );
    }
  });
}
