/** Checks every name in a test file before any scenario runs: a misspelt name must not make a test pass. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { cloneOf, withinAll } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { configuredIdOf } from '../../cib/cluster/placement/services.js';
import { CibError, throwAll } from '../../cib/result/error.js';
import { actualId } from '../../cib/view/view.js';
import { unknownIdText } from '../command/suggest.js';
import { hostsOf } from '../health/survey.js';
import { subjectNamed } from '../services/explain/subject.js';
import { referencesIn, type Statement, type TestFile } from './scenario.js';

/** The configured primitives that provide the services of a resource. */
export const primitivesNamed = (cluster: Cluster, id: string): Primitive[] =>
  subjectNamed(cluster, actualId(cluster.cib, id))?.primitives.filter(
    (each) => !each.removed && configuredIdOf(each) !== undefined,
  ) ?? [];

/** @throws CibError with every unknown name and its line */
export function checkNames({ file, scenarios }: TestFile, cluster: Cluster): void {
  const steps = scenarios.flatMap((scenario) => scenario.steps);
  throwAll(
    steps.flatMap((step) =>
      [...nameProblems(step, cluster)].map((text) => new CibError('ENXIO', text, { file, line: step.line })),
    ),
  );
}

export function* nameProblems(step: Statement, cluster: Cluster): Iterable<string> {
  const { nodes, resources } = referencesIn(step);
  for (const node of nodes)
    if (node.kind === 'name')
      yield* checkName(
        'node',
        node.name,
        hostsOf(cluster).map(({ name }) => name),
      );
  for (const { id, role } of resources) {
    const primitives = primitivesNamed(cluster, id);
    if (primitives.length === 0) {
      const ids = withinAll(cluster.resources).map(({ xml }) => xml.id ?? '');
      yield* checkName(
        'resource',
        id,
        ids.filter((each) => each !== id),
      );
    } else if (role && !primitives.some((each) => cloneOf(each)?.promotable))
      yield `resource '${id}' is not promotable`;
  }
  if (!('event' in step)) return;
  const { event } = step;
  if (event.kind === 'fail-device' && primitivesNamed(cluster, event.resource.id).some((each) => !each.fenceDevice))
    yield `resource '${event.resource.id}' is not a fence device`;
  if (event.kind === 'ticket') yield* checkName('ticket', event.ticket, [...cluster.tickets.keys()]);
  if (event.kind === 'attribute' && !event.name.startsWith('#health'))
    yield* checkName('node attribute', event.name, attributeNames(cluster));
}

/** The attributes that a node has, or that the scheduler reads. */
function attributeNames({ cib, nodes }: Cluster): string[] {
  const read = [...(cib.child('configuration')?.walk() ?? [])].flatMap((element) =>
    element.name === 'primitive'
      ? `master-${element.id}`
      : ['attribute', 'score-attribute', 'node-attribute'].flatMap((name) => element.get(name) ?? []),
  );
  return ['standby', 'maintenance', ...read, ...nodes.flatMap(({ attributes }) => [...attributes.keys()])];
}

function checkName(kind: string, name: string, known: readonly string[]): string[] {
  return known.includes(name) ? [] : [unknownIdText([kind], name, known)];
}
