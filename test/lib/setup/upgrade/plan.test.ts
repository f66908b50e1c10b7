import t from 'tap';
import type { NodeBuild } from '../../../../lib/setup/upgrade/builds.js';
import { installedBuild, planRestarts } from '../../../../lib/setup/upgrade/plan.js';

const build = (id: string, min: number, max: number, format = 2): NodeBuild => ({
  id,
  protocol: { min, max },
  format,
  commands: '',
});
const RELEASE = build('release', 0, 0);
const OLD = build('old', 1, 1);
const NEW = build('new', 1, 2);
const ALL = ['n0', 'n1', 'n2'];
const cluster = (...builds: NodeBuild[][]) =>
  builds.map((running, index) => ({
    node: `n${index}`,
    running,
    installed: running[0] ?? NEW,
    isActive: running.length > 0,
  }));

t.test('compatible builds roll; stopped nodes come first', async (t) => {
  t.same(planRestarts(cluster([OLD], [NEW], [NEW, OLD]), ALL, NEW), [['n0'], ['n2']]);
  t.same(planRestarts(cluster([OLD], [OLD], [OLD]), ['n1'], NEW), [['n1']]);
  t.same(planRestarts(cluster([OLD], [], []), ALL, NEW), [['n1', 'n2'], ['n0']]);
  t.same(planRestarts(cluster([OLD], [], [OLD]), ALL, OLD), [['n1']]);
  t.same(planRestarts(cluster([NEW], [NEW], [NEW]), ALL, NEW), []);
});

t.test('incompatible builds switch at once', async (t) => {
  t.same(planRestarts(cluster([RELEASE], [], [RELEASE]), ALL, NEW), [ALL]);
  t.same(planRestarts(cluster([NEW], [NEW], [NEW]), ALL, RELEASE), [ALL]);
});

t.test('unsafe plans are refused', async (t) => {
  t.throws(() => planRestarts(cluster([RELEASE], [RELEASE]), ['n0'], NEW), /incompatible .* included: n1/);
  t.throws(() => planRestarts(cluster([OLD], []), ['n0'], NEW), /stopped and must be included: n1/);
  t.throws(() => planRestarts(cluster([build('later', 1, 2, 3)]), ALL, OLD), /format that old cannot read/);
  t.throws(() => installedBuild(cluster([OLD], [NEW])), /different builds installed/);
});
