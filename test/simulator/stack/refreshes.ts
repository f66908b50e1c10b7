/** Refreshes and cleans up each resource of a healthy cluster, and watches the agents. */
import assert from 'node:assert/strict';
import { parseXml } from '../../../cib/xml/parse.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { meta, primitive } from '../../harness/cib.js';
import { Random } from '../random.js';
import { CONTAINER } from './configuration.js';
import { drawFeatures, type Features, PLAIN } from './features.js';
import { cleanUp, refresh } from './operator.js';
import { Run } from './run.js';

const QUIET_MS = 3000;
const INTERRUPTIONS: ReadonlySet<string> = new Set(['stop', 'demote', 'migrate_to']);

/** Any kinds of resources, but no policy under which a cleanup lifts a ban. */
function drawShape(random: Random): Features {
  const { isGrouped, clone, promotionScores, promotableMeta, hasVm, remote, guest } = drawFeatures(random, true);
  const resourceDefaults = { 'resource-stickiness': random.pick([0, 1, 100]), 'failure-timeout': '0' };
  const scores = promotionScores && [40, 30, 20, 10];
  return {
    ...PLAIN,
    isGrouped,
    clone,
    promotionScores: scores,
    promotableMeta,
    hasVm,
    remote,
    guest,
    resourceDefaults,
  };
}

/** A primitive, a group and a clone, each of which may depend on any resource before it. */
function drawDependants(random: Random, features: Features): string {
  const resources = {
    p: primitive('p'),
    h: `<group id="h">${primitive('h0')}${primitive('h1')}</group>`,
    k: `<clone id="k">${meta('k', { interleave: String(random.chance(0.5)), notify: 'true' })}${primitive('k0')}</clone>`,
    q: primitive('q'),
  };
  const earlier = [
    features.isGrouped ? 'g' : 'b',
    features.clone && 'c-clone',
    features.promotionScores && 'db-clone',
    features.hasVm && 'vm',
    features.remote && 'r',
    features.guest && 'w',
  ].filter((id) => typeof id === 'string');
  const constraints = Object.keys(resources).flatMap((id) => {
    const first = random.pick(earlier);
    const other = random.pick(earlier);
    earlier.push(id);
    const action = first === 'db-clone' ? 'first-action="promote" then-action="start"' : '';
    const role = other === 'db-clone' ? 'with-rsc-role="Promoted"' : '';
    const score = random.pick(['INFINITY', '-INFINITY', '500']);
    return [
      random.chance(0.8) ? `<rsc_order id="${id}-order" first="${first}" then="${id}" ${action}/>` : '',
      random.chance(0.6)
        ? `<rsc_colocation id="${id}-with" rsc="${id}" with-rsc="${other}" score="${score}" ${role}/>`
        : '',
    ];
  });
  const xml = Object.values(resources).join('');
  return `<configuration><resources>${xml}</resources><constraints>${constraints.join('')}</constraints></configuration>`;
}

export async function waitForIdle(run: Run): Promise<void> {
  do {
    await run.until('the cluster is idle', () => run.site.isIdle);
    await run.pass(QUIET_MS, () => !run.site.isIdle);
  } while (!run.site.isIdle);
}

async function failOnce(run: Run, id: string): Promise<void> {
  let hasFailed = false;
  run.site.fault = (_, { resource, action }) => {
    const fails = !hasFailed && resource === id && action === 'monitor';
    hasFailed ||= fails;
    return fails;
  };
  await run.until(`a monitor of ${id} has failed`, () => hasFailed);
  await waitForIdle(run);
}

/**
 * @returns the number of refreshes and cleanups
 * @throws if one of them interrupts a resource
 */
export async function refreshEach(seed: number): Promise<number> {
  const random = new Random(seed);
  const features = drawShape(random);
  const dependants = drawDependants(random, features);
  let count = 0;
  await new Run(seed, features).play(async (run) => {
    const { site } = run;
    let interrupted: string[] = [];
    site.reality.onEnd((node, { resource, action }) => {
      if (INTERRUPTIONS.has(action)) interrupted.push(`${action} of ${resource} on ${node}`);
    });
    const check = async (name: string, act: () => unknown): Promise<void> => {
      interrupted = [];
      site.note(`*** ${name}`);
      act();
      await waitForIdle(run);
      assert.equal(interrupted.join(', '), '', `${name} caused ${interrupted.join(', ')}\n${dependants}`);
      count++;
    };
    void site.change(site.dc, { operation: 'modify', section: 'configuration', input: parseXml(dependants) });
    await waitForIdle(run);

    const { exclusive, cloned } = site.configuration;
    const ids = [...exclusive, ...cloned, ...site.remotes.keys(), 'p', 'h0', 'h1', 'k0', 'q'];
    const reprobe = (id: string, node?: Member): void => refresh(site, id, node, true);
    for (const id of ids) {
      const node = random.pick(site.nodelist);
      await check(`a refresh of ${id}`, () => reprobe(id));
      await check(`a refresh of ${id} on ${node.name}`, () => reprobe(id, node));
    }
    await check('a refresh of everything', () => ids.map((id) => reprobe(id)));
    const failing = random.pick([...exclusive, ...cloned].filter((id) => id !== CONTAINER));
    await failOnce(run, failing);
    await check(`a cleanup of ${failing}`, () => cleanUp(site));
  });
  return count;
}
