/** A parameter changes together with a live migration, or during one of its steps. */

import assert from 'node:assert/strict';
import { move, parameter } from '../operator.js';
import { place, rolesOf, type Scenario, slowDown, untilPerforming } from './steps.js';

/** For each parameter of the simulated agent, the action that applies its change. */
const APPLIED_BY = { state: 'start', comment: 'reload-agent' } as const;
const STEPS = [undefined, 'migrate_to', 'migrate_from', 'stop'] as const;

const changed = (name: keyof typeof APPLIED_BY, step: (typeof STEPS)[number]): Scenario => ({
  features: { hasVm: true },
  async play(run) {
    const { site } = run;
    const [, target, source] = rolesOf(site);
    await place(run, 'vm', source);
    const applied: string[] = [];
    site.reality.onEnd((node, { resource, action, parameters }) => {
      if (resource === 'vm' && /^(?:start|reload)/.test(action)) applied.push(`${action} ${node} ${parameters[name]}`);
    });
    const change = parameter('vm', 1, name);
    if (step) {
      slowDown(site, 'vm', step);
      void site.change(site.dc, move('vm', target));
      await untilPerforming(run, (step === 'migrate_from' ? target : source).name, 'vm', step);
      void site.change(site.dc, change);
    } else void site.change(site.dc, { operation: 'transaction', requests: [move('vm', target), change] });
    await run.pass(40_000);
    assert.deepEqual(applied, [`${APPLIED_BY[name]} ${target.name} 1`]);
    assert.deepEqual(site.reality.places('vm'), [target.name]);
  },
});

export const CHANGED_MIGRATIONS: Readonly<Record<string, Scenario>> = Object.fromEntries(
  (['state', 'comment'] as const).flatMap((name) =>
    STEPS.map((step) => [
      `a ${APPLIED_BY[name]} applies a parameter that changes ${step ? `during a migration's ${step}` : 'with a migration'}`,
      changed(name, step),
    ]),
  ),
);
