import { installSharedFiles, isSharedPath } from '../../clients/node/shared-files.js';
import { changedHosts, isKnownHost, type KnownHost, knownHostsText } from '../../clients/pcsd/known-hosts.js';
import { keyPairProblem } from '../certificate.js';
import { nodeNamesOf } from '../cluster.js';
import type { HttpResponse } from '../exchange.js';
import { BadRequest, finishStaging, putFiles, removeFiles, stageFiles } from '../files.js';
import { accessTo, knownHostsOf, PATHS, type PcsdHost } from '../host.js';
import { dataOf, type Form, itemsOf, json, ok, type Routes, refused, results } from './route.js';

/** Routes that distribute keys, configurations, certificates and known hosts. */

function changeKnownHosts(form: Form, host: PcsdHost): HttpResponse {
  const { known_hosts_add: added = {}, known_hosts_remove: removed = [] } = dataOf(form);
  const hosts = Object.entries(added ?? {}) as [string, KnownHost][];
  if (added === null || removed === null || !hosts.every(([, each]) => isKnownHost(each)))
    throw new BadRequest('Incorrect format of request data');
  // Clients send a list of names, or an object keyed by them.
  const names = Array.isArray(removed) ? removed.map(String) : Object.keys(removed as object);
  const before = knownHostsOf(host);
  host.write(PATHS.knownHosts, knownHostsText(changedHosts(before, Object.fromEntries(hosts), names)), 0o600);
  return ok();
}

/** The tokens for other clusters are not exported. */
function clusterKnownHosts(host: PcsdHost): HttpResponse {
  const nodes = nodeNamesOf(host);
  return json(
    Object.fromEntries(Object.entries(knownHostsOf(host).known_hosts).filter(([name]) => nodes.includes(name))),
  );
}

/** Restores this node from an archive of `pcs config backup`. */
async function restore(form: Form, host: PcsdHost): Promise<HttpResponse> {
  const archive = Buffer.from(form.get('tarball') ?? '', 'latin1');
  if (archive.length === 0) return refused('Error: Invalid tarball');
  const { status, output } = await host.run('pcs', ['config', 'restore', '--local'], { input: archive });
  if (status !== 0) return refused(output.trim() || 'Error');
  return ok(['Succeeded', ...output.split('\n').filter((line) => line.startsWith('Warning: '))].join('\n'));
}

async function putSharedFile(form: Form, host: PcsdHost): Promise<HttpResponse> {
  const [path = '', mode = '', data = ''] = ['path', 'mode', 'data'].map((name) => form.get(name));
  if (!isSharedPath(path) || !/^\d+$/.test(mode)) throw new BadRequest('invalid path or mode of a shared file');
  await installSharedFiles(accessTo(host), [{ path, mode: Number(mode), content: Buffer.from(data, 'base64') }]);
  return ok();
}

export const FILE_ROUTES: Routes = {
  config_restore: { needs: 'full', run: restore },
  get_cluster_known_hosts: { needs: 'full', run: (_, host) => clusterKnownHosts(host) },
  known_hosts_change: { needs: 'full', run: changeKnownHosts },
  // A file is staged on all hosts before any of them installs it.
  stage_files: { needs: 'full', run: (form, host) => results('files', stageFiles(host, itemsOf(form))) },
  take_files: { needs: 'full', run: (form, host) => results('files', finishStaging(host, itemsOf(form), true)) },
  discard_files: { needs: 'full', run: (form, host) => results('files', finishStaging(host, itemsOf(form), false)) },
  put_file: { needs: 'full', run: (form, host) => results('files', putFiles(host, itemsOf(form))) },
  put_shared_file: { needs: 'full', run: putSharedFile },
  remove_file: { needs: 'full', run: (form, host) => results('files', removeFiles(host, itemsOf(form))) },
  set_certs: {
    needs: 'full',
    run(form, host) {
      const certificate = form.get('ssl_cert')?.trim() ?? '';
      const key = form.get('ssl_key')?.trim() ?? '';
      if (certificate === '' || key === '') return refused('cannot save ssl certificate without ssl key');
      const problem = keyPairProblem(certificate, key);
      if (problem !== undefined) return refused(problem);
      host.write(PATHS.key, `${key}\n`, 0o600);
      host.write(PATHS.certificate, `${certificate}\n`, 0o600);
      return ok('success');
    },
  },
};
