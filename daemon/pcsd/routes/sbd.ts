import { BadRequest } from '../files.js';
import { PATHS, type PcsdHost } from '../host.js';
import { json, ok, type Route, type Routes, refused, runPcs } from './route.js';

/** SBD of this host: its watchdog and disks, settings, and whether it starts with the cluster. */

/** Watchdogs that `sbd` finds. */
async function watchdogsOf(host: PcsdHost): Promise<string[]> {
  const { output } = await host.run('sbd', ['query-watchdog']);
  return [...output.matchAll(/^\[\d+\] (.+)$/gm)].map(([, path = '']) => path);
}

/** Where this distribution keeps the settings of services. */
const settingsOf = (host: PcsdHost): string => (host.kind('/etc/sysconfig') ? '/etc/sysconfig/sbd' : PATHS.sbd);

const check: Route = {
  needs: 'read',
  async run(form, host) {
    let devices: unknown;
    try {
      devices = JSON.parse(form.get('device_list') ?? '[]');
    } catch {
      throw new BadRequest("'device_list' is not valid JSON");
    }
    const watchdog = form.get('watchdog') ?? '';
    const exists = watchdog !== '' && (await watchdogsOf(host)).includes(watchdog);
    const paths = Array.isArray(devices) ? devices.map(String) : [];
    return json({
      sbd: await host.state('sbd'),
      ...(watchdog !== '' && { watchdog: { path: watchdog, exist: exists, is_supported: exists } }),
      device_list: paths.map((path) => {
        const kind = host.kind(path);
        return { path, exist: kind !== undefined, block_device: kind === 'device' };
      }),
    });
  },
};

const link = (verb: 'enable' | 'disable'): Route => ({
  needs: 'write',
  async run(_, host) {
    const { status, output } = await host.control('sbd', verb);
    return status === 0 ? ok(`SBD ${verb}d`) : refused(output);
  },
});

/** @param value '' removes the property */
const watchdogTimeout = (value: string): Route => ({
  needs: 'write',
  async run(_, host, user) {
    const { status } = await runPcs(host, user, ['property', 'set', `stonith-watchdog-timeout=${value}`, '--force']);
    return status === 0 ? ok('OK') : refused('ERROR');
  },
});

export const SBD_ROUTES: Routes = {
  check_sbd: check,
  get_sbd_config: {
    needs: 'read',
    run: (_, host) => ok(host.read(settingsOf(host))?.toString('utf8')),
  },
  remove_stonith_watchdog_timeout: watchdogTimeout(''),
  sbd_disable: link('disable'),
  sbd_enable: link('enable'),
  set_sbd_config: {
    // Its options are those of a program that runs as root.
    needs: 'full',
    run(form, host) {
      const config = form.get('config');
      if (config === undefined) return refused('Parameter "config" required');
      host.write(settingsOf(host), config, 0o644);
      return ok('SBD configuration saved.');
    },
  },
  set_stonith_watchdog_timeout_to_zero: watchdogTimeout('0'),
};
