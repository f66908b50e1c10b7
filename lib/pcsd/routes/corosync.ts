import { setTimeout as sleep } from 'node:timers/promises';
import { whileBusy } from '../../corosync/busy.js';
import { parseDocument } from '../../corosync/document.js';
import type { HttpResponse } from '../exchange.js';
import { result } from '../files.js';
import { PATHS, type PcsdHost } from '../host.js';
import { type Form, json, ok, type Routes, refused } from './route.js';

/** Routes for corosync.conf and the quorum status. */

function setCorosync(form: Form, host: PcsdHost): HttpResponse {
  const text = form.get('corosync_conf') ?? '';
  if (text.trim() === '') return refused('Failed');
  // An invalid corosync.conf would prevent this node from restarting.
  parseDocument(text);
  host.write(PATHS.corosync, text, 0o644);
  return ok('Succeeded');
}

async function reloadCorosync(host: PcsdHost): Promise<HttpResponse> {
  if (!(await host.state('corosync')).running) return json(result('not_running'));
  const reload = () => host.run('corosync-cfgtool', ['-R']);
  const { status, output } = await whileBusy(reload, (done) => done.output, sleep);
  return json(
    status === 0 ? result('reloaded') : result('failed', `Unable to reload corosync configuration: ${output.trim()}`),
  );
}

async function linkStatus(host: PcsdHost): Promise<HttpResponse> {
  const { status, output } = await host.run('corosync-cfgtool', ['-s']);
  const hasFailed = status !== 0 && !output.includes('LINK ID') && (await host.state('corosync')).running;
  return hasFailed ? refused(`Unable to read the state of the links: ${output.trim()}`) : ok(output);
}

export const COROSYNC_ROUTES: Routes = {
  get_corosync_conf: {
    needs: 'read',
    run: (_, host) => {
      const text = host.read(PATHS.corosync);
      return text ? ok(text.toString('utf8')) : refused('Unable to read corosync.conf');
    },
  },
  get_link_status: { needs: 'read', run: (_, host) => linkStatus(host) },
  get_outdated_nodes: { needs: 'read', run: (_, host) => ok(host.read(PATHS.outdated)?.toString('utf8')) },
  get_quorum_info: {
    needs: 'read',
    run: async (_, host) => {
      const { status, output } = await host.run('corosync-quorumtool', ['-p', '-s']);
      const isStopped = status !== 0 && status !== 2 && !(await host.state('corosync')).running;
      // Clients recognize a stopped node by this text.
      return ok(isStopped ? 'Cannot initialize CMAP service' : output);
    },
  },
  reload_corosync_conf: { needs: 'write', run: (_, host) => reloadCorosync(host) },
  set_corosync_conf: { needs: 'full', run: setCorosync },
  set_outdated_nodes: {
    needs: 'full',
    run(form, host) {
      host.write(PATHS.outdated, form.get('record') ?? '', 0o600);
      return ok('Succeeded');
    },
  },
};
