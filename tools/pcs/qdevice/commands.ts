import { type Noun, type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import { runLocalRoute } from '../pcsd/local.js';
import { destroy, kill, service, setup, status } from './qnetd.js';

/**
 * A command that upstream's pcsd calls, passing any certificate in base64 on standard input.
 * @param field the form field that receives the certificate
 */
const certificateCommand = (route: string, help: string, field?: string): PcsCommand => ({
  help,
  hidden: true,
  options: field === 'certificate_request' ? ['name'] : [],
  run: withoutArguments(async (context): Promise<PcsResult> => {
    const form = field === undefined ? {} : { [field]: await context.world.stdin() };
    const text = await runLocalRoute(context, route, { ...form, cluster_name: context.value('name') ?? '' });
    return { text: () => [text] };
  }),
});

export const QDEVICE: Noun = {
  commands: {
    'sign-net-cert-request': certificateCommand(
      'qdevice_net_sign_node_certificate',
      'Sign the certificate request of a client cluster.',
      'certificate_request',
    ),
    'net-client': {
      hidden: true,
      commands: {
        setup: certificateCommand(
          'qdevice_net_client_init_certificate_storage',
          'Install the CA certificate of a quorum device.',
          'ca_certificate',
        ),
        'import-certificate': certificateCommand(
          'qdevice_net_client_import_certificate',
          'Import a certificate signed by a quorum device.',
          'certificate',
        ),
        destroy: certificateCommand(
          'qdevice_net_client_destroy',
          'Delete the client certificates for a quorum device.',
        ),
      },
    },
    setup: {
      syntax: 'model <device model> [--enable] [--start]',
      help:
        'Set up a quorum device server on this host, which must be outside the clusters it serves. The only model ' +
        'is "net" (corosync-qnetd).',
      options: ['enable', 'start'],
      run: setup,
    },
    status: {
      syntax: '<device model> [<cluster name>] [--full]',
      help: 'Show the status of the quorum device and its client clusters, or of one cluster.',
      options: ['full'],
      run: status,
    },
    destroy: {
      syntax: '<device model>',
      help: 'Stop the device and remove its certificates. Clusters that use it lose its vote.',
      options: ['force'],
      run: destroy,
    },
    start: { syntax: '<device model>', help: 'Start the device.', run: service('start') },
    stop: {
      syntax: '<device model>',
      help: 'Stop the device, with --force even if clusters use it.',
      options: ['force'],
      run: service('stop'),
    },
    kill: { syntax: '<device model>', help: 'Kill the quorum device service.', run: kill },
    enable: { syntax: '<device model>', help: 'Enable the quorum device service at boot.', run: service('enable') },
    disable: {
      syntax: '<device model>',
      help: 'Disable the quorum device service at boot.',
      run: service('disable'),
    },
  },
};
