import { CibError } from '../../../cib/result/error.js';
import { forgetCertificates } from '../cluster.js';
import { PATHS, type PcsdHost } from '../host.js';
import { decoded, ok, type Routes, ran, refused } from './route.js';

/** Certificates by which a cluster and its quorum device know each other, and the service that speaks to the device. */

/** `corosync-qdevice-net-certutil` names the file that it has made. */
const FILE = /stored in (\S+)\s*$/m;

/** Give a program a file to work on. @returns what that made of it @throws CibError `EIO` */
async function converted(
  host: PcsdHost,
  directory: string,
  program: string,
  args: readonly string[],
  content: Uint8Array,
): Promise<Buffer> {
  const input = `${directory}/pcsd-input`;
  host.write(input, content, 0o600);
  try {
    return await made(host, program, [...args, '-c', input]);
  } finally {
    host.remove(input);
  }
}

async function made(host: PcsdHost, program: string, args: readonly string[]): Promise<Buffer> {
  const { status, output } = await host.run(program, args);
  const path = FILE.exec(output)?.[1];
  const content = path === undefined ? undefined : host.read(path);
  if (status !== 0 || !content) throw new CibError('EIO', `${program}: ${output.trim()}`);
  return content;
}

const CLIENT = 'corosync-qdevice-net-certutil';

/** What a cluster asks its device to sign. @param cluster its name @throws CibError `EIO` */
export const certificateRequest = (host: PcsdHost, cluster: string): Promise<Buffer> =>
  made(host, CLIENT, ['-r', '-n', cluster]);

/** What the device has signed, with the key that belongs to it, as all nodes get it. @throws CibError `EIO` */
export const withKey = (host: PcsdHost, signed: Uint8Array): Promise<Buffer> =>
  converted(host, PATHS.qdevice, CLIENT, ['-M'], signed);

const NO_DEVICE =
  'Unable to read certificate: no quorum device is set up on this host, run "pcs qdevice setup model net"';

const control = (verb: 'start' | 'stop' | 'enable' | 'disable'): Routes[string] => ({
  needs: 'write',
  async run(_, host) {
    // The service requires Corosync, and would bring it up on a node that is meant to stay out.
    const { running, enabled } = await host.state('corosync');
    if (verb === 'start' && !running) return ok('corosync is not running, skipping');
    if (verb === 'enable' && !enabled) return ok('corosync is not enabled, skipping');
    const { status, output } = await host.control('corosync-qdevice', verb);
    return status === 0
      ? ok(`corosync-qdevice ${verb === 'stop' ? 'stopp' : verb.replace(/e$/, '')}ed`)
      : refused(output);
  },
});

export const QDEVICE_ROUTES: Routes = {
  qdevice_client_disable: control('disable'),
  qdevice_client_enable: control('enable'),
  qdevice_client_start: control('start'),
  qdevice_client_stop: control('stop'),
  qdevice_net_get_ca_certificate: {
    needs: 'read',
    run(_, host) {
      const certificate = host.read(`${PATHS.qnetd}/qnetd-cacert.crt`);
      return certificate ? ok(certificate.toString('base64')) : refused(NO_DEVICE);
    },
  },
  qdevice_net_sign_node_certificate: {
    needs: 'read',
    async run(form, host) {
      const cluster = form.get('cluster_name') ?? '';
      if (!/^[\w.-]+$/.test(cluster) || cluster.startsWith('-')) return refused('Invalid cluster name');
      if (!host.read(`${PATHS.qnetd}/qnetd-cacert.crt`)) return refused(NO_DEVICE);
      const request = decoded(form, 'certificate_request');
      const args = ['-s', '-n', cluster];
      return ok((await converted(host, PATHS.qnetd, 'corosync-qnetd-certutil', args, request)).toString('base64'));
    },
  },
  qdevice_net_client_init_certificate_storage: {
    needs: 'full',
    async run(form, host) {
      const certificate = decoded(form, 'ca_certificate');
      forgetCertificates(host);
      const path = `${PATHS.qdevice}/qnetd-cacert.crt`;
      host.write(path, certificate, 0o600);
      return ran(await host.run(CLIENT, ['-i', '-c', path]));
    },
  },
  qdevice_net_client_import_certificate: {
    needs: 'full',
    async run(form, host) {
      const input = `${PATHS.qdevice}/pcsd-input`;
      host.write(input, decoded(form, 'certificate'), 0o600);
      try {
        return ran(await host.run(CLIENT, ['-m', '-c', input]));
      } finally {
        host.remove(input);
      }
    },
  },
  qdevice_net_client_destroy: {
    needs: 'full',
    run(_, host) {
      forgetCertificates(host);
      return ok();
    },
  },
};
