import { BOOTH_ROUTES } from './booth.js';
import { CLUSTER_ROUTES } from './cluster.js';
import { COROSYNC_ROUTES } from './corosync.js';
import { FILE_ROUTES } from './files.js';
import { PACEMAKER_ROUTES } from './pacemaker.js';
import { QDEVICE_ROUTES } from './qdevice.js';
import { json, type Routes } from './route.js';
import { SBD_ROUTES } from './sbd.js';

/** All routes under `/remote`. */
export const ROUTES: Routes = {
  check_auth: { needs: 'read', run: () => json({ success: true }) },
  ...BOOTH_ROUTES,
  ...CLUSTER_ROUTES,
  ...COROSYNC_ROUTES,
  ...FILE_ROUTES,
  ...PACEMAKER_ROUTES,
  ...QDEVICE_ROUTES,
  ...SBD_ROUTES,
};
