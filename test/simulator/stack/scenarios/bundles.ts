import assert from 'node:assert/strict';
import { BUNDLED, GUEST } from '../configuration.js';
import { merge, refresh, targetRole } from '../operator.js';
import { after, apply, logOf, type Scenario } from './steps.js';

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
  'the notifications of a start name a guest node that the same transition has fenced': {
    features: { bundle: { isPromotable: false, notifies: true } },
    async play(run) {
      const { site } = run;
      await apply(run, targetRole(BUNDLED, 'Stopped'));
      const starting: (string | undefined)[] = [];
      site.reality.onEnd((_, { action, parameters }) => {
        if (action === 'notify' && parameters['CRM_meta_notify_operation'] === 'start')
          starting.push(parameters['CRM_meta_notify_start_uname']);
      });
      site.fault = (_, { resource, action }) => resource === 'pod-podman-0' && action === 'monitor';
      after(site, /Result of monitor operation for pod-podman-0 on \w+: Error/, () => {
        site.fault = () => false;
        void site.change(site.dc, targetRole(BUNDLED, 'Started'));
      });
      await run.pass(80_000);
      assert.deepEqual(site.reality.places(BUNDLED).sort(), ['pod-0', 'pod-1']);
      assert(starting.length > 0 && starting.every((nodes) => nodes?.includes('pod-0')), starting.join());
    },
  },
};
