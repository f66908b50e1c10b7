import type { Test } from 'tap';
import { primitive } from '../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';

/** `web` starts after `db`, and `other` depends on nothing. */
export const shop = (t: Test): SteppedCluster =>
  new SteppedCluster(
    t.testdir(),
    onlineCib({
      resources: ['db', 'web', 'other'].map((id) => primitive(id)).join(''),
      constraints: [
        '<rsc_order id="db-first" first="db" then="web"/>',
        ...['db', 'web', 'other'].map((id) => `<rsc_location id="${id}-home" rsc="${id}" node="n1" score="10"/>`),
      ].join(''),
    }),
  );
