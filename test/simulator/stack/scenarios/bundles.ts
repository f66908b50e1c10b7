import assert from 'node:assert/strict';
import { GUEST } from '../configuration.js';
import { merge, refresh } from '../operator.js';
import { apply, logOf, type Scenario } from './steps.js';

const bundle = { isPromotable: false, notifies: false };

export const BUNDLES: Readonly<Record<string, Scenario>> = {
  "a bundle's container on a guest node is probed there": {
    features: { bundle, guest: {} },
    async play(run) {
      const { site } = run;
      await apply(run, merge('constraints', `<rsc_location id="inside" rsc="pod" node="${GUEST}" score="500"/>`));
      const [container = ''] = [...site.reality.of(GUEST).keys()].filter((id) => id.startsWith('pod-podman'));
      refresh(site, container);
      assert.match(await logOf(run, 20_000), new RegExp(`Result of probe operation for ${container} on ${GUEST}: OK`));
      await run.recover();
    },
  },
};
