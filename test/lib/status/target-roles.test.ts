/** For each combination of target roles, `get services` expects what the scheduler does. */
import t from 'tap';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { wantedRole } from '../../../cib/cluster/placement/services.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { obstacleLabels } from '../../../lib/services/obstacles/views.js';
import { meta, primitive } from '../../harness/cib.js';
import { onlineCib } from '../../harness/stepped-cluster.js';

const members = primitive('a', 'ROLE') + primitive('b', 'ROLE');
const group = (id: string, options = {}): string => `<group id="${id}">ROLE${meta(id, options)}${members}</group>`;
const clone = (inside: string, promotable: string): string =>
  `<clone id="top">ROLE${meta('top', { promotable, 'clone-max': 1 })}${inside}</clone>`;

const SHAPES: Readonly<Record<string, string>> = {
  group: group('top'),
  'unordered group': group('top', { ordered: 'false' }),
  'scattered group': group('top', { collocated: 'false' }),
  'loose group': group('top', { ordered: 'false', collocated: 'false' }),
  clone: clone(primitive('a', 'ROLE'), 'false'),
  'cloned group': clone(group('g'), 'false'),
  promotable: clone(primitive('a', 'ROLE'), 'true'),
  'promotable group': clone(group('g'), 'true'),
};
const SCORE = '<rsc_location id="l" rsc="top" role="Promoted" node="n1" score="100"/>';

function* variants(xml: string, roles: readonly string[] = []): Generator<readonly [xml: string, roles: string]> {
  if (!xml.includes('ROLE')) return yield [xml, roles.join()];
  for (const role of ['', 'Started', 'Stopped', 'Unpromoted'])
    yield* variants(xml.replace('ROLE', role && meta(`r${roles.length}`, { 'target-role': role })), [...roles, role]);
}

for (const [name, shape] of Object.entries(SHAPES))
  t.test(name, async (t) => {
    const wrong: string[] = [];
    const isPromotable = name.startsWith('promotable');
    for (const [resources, roles] of variants(shape)) {
      const cluster = schedule(parseXml(onlineCib({ resources, constraints: isPromotable ? SCORE : '' })), {
        now: 1e12,
      });
      const reached = primitivesOf(cluster).map((each) => {
        const runs = (wanted: string): boolean =>
          cluster.actions.some(
            ({ resource, task, runnable, optional }) => resource === each && task === wanted && runnable && !optional,
          );
        const role = runs('promote') ? Role.promoted : runs('start') ? Role.started : Role.stopped;
        if (wantedRole(each) !== role) wrong.push(`${roles}: ${each.id} reaches ${role}, not ${wantedRole(each)}`);
        return role;
      });
      const isLimited = reached.some((role) => role !== (isPromotable ? Role.promoted : Role.started));
      if (isLimited !== obstacleLabels(cluster.resources).length > 0) wrong.push(`${roles}: wrong holds`);
    }
    t.same(wrong, []);
  });
