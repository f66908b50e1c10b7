import { AUTHORITY, handleCertificate, type RemoteAction } from '../../clients/node/certificates.js';
import { accessTo } from '../host.js';
import { decoded, ok, type Routes, refused } from './route.js';

/** Routes for the quorum device's certificates and the corosync-qdevice service. */

const NO_DEVICE =
  'Unable to read certificate: no quorum device is set up on this host, run "pcs qdevice setup model net"';

const control = (verb: 'start' | 'stop' | 'enable' | 'disable'): Routes[string] => ({
  needs: 'write',
  async run(_, host) {
    // The service requires Corosync, and would start it on a node that should stay stopped.
    const { running, enabled } = await host.state('corosync');
    if (verb === 'start' && !running) return ok('corosync is not running, skipping');
    if (verb === 'enable' && !enabled) return ok('corosync is not enabled, skipping');
    const { status, output } = await host.control('corosync-qdevice', verb);
    return status === 0
      ? ok(`corosync-qdevice ${verb === 'stop' ? 'stopp' : verb.replace(/e$/, '')}ed`)
      : refused(output);
  },
});

/** @param field the form field that holds the input */
function certificate(action: RemoteAction, field?: string): Routes[string] {
  const isOnServer = action === 'authority' || action === 'sign';
  return {
    needs: isOnServer ? 'read' : 'full',
    async run(form, host) {
      const cluster = action === 'sign' ? (form.get('cluster_name') ?? '') : undefined;
      if (cluster !== undefined && !/^[\w.][\w.-]*$/.test(cluster)) return refused('Invalid cluster name');
      if (isOnServer && !host.read(AUTHORITY)) return refused(NO_DEVICE);
      const input = field && decoded(form, field).toString('base64');
      return ok(await handleCertificate(accessTo(host), action, input, cluster));
    },
  };
}

export const QDEVICE_ROUTES: Routes = {
  qdevice_client_disable: control('disable'),
  qdevice_client_enable: control('enable'),
  qdevice_client_start: control('start'),
  qdevice_client_stop: control('stop'),
  qdevice_net_get_ca_certificate: certificate('authority'),
  qdevice_net_sign_node_certificate: certificate('sign', 'certificate_request'),
  qdevice_net_client_init_certificate_storage: certificate('initialize', 'ca_certificate'),
  qdevice_net_client_import_certificate: certificate('import', 'certificate'),
  qdevice_net_client_destroy: certificate('delete'),
};
