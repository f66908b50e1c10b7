import { readSbd, settingsOn, writeSbd } from '../../clients/sbd/node.js';
import { BadRequest } from '../files.js';
import { accessTo, type PcsdHost } from '../host.js';
import { type Form, json, ok, type Route, type Routes, refused, runPcs } from './route.js';

/** Routes for SBD: its watchdog, disks, configuration and service. */

/** Watchdogs that `sbd` finds. */
async function watchdogsOf(host: PcsdHost): Promise<string[]> {
  const { output } = await host.run('sbd', ['query-watchdog']);
  return [...output.matchAll(/^\[\d+\] (.+)$/gm)].map(([, path = '']) => path);
}

function parseDeviceList(form: Form): string[] {
  try {
    const devices: unknown = JSON.parse(form.get('device_list') ?? '[]');
    return Array.isArray(devices) ? devices.map(String) : [];
  } catch {
    throw new BadRequest("'device_list' is not valid JSON");
  }
}

const check: Route = {
  needs: 'read',
  async run(form, host) {
    const watchdog = form.get('watchdog') ?? '';
    const exists = watchdog !== '' && (await watchdogsOf(host)).includes(watchdog);
    return json({
      sbd: await host.state('sbd'),
      ...(watchdog !== '' && { watchdog: { path: watchdog, exist: exists, is_supported: exists } }),
      device_list: parseDeviceList(form).map((path) => {
        const kind = host.kind(path);
        return { path, exist: kind !== undefined, block_device: kind === 'device' };
      }),
    });
  },
};

const setAtBoot = (verb: 'enable' | 'disable'): Route => ({
  needs: 'write',
  async run(_, host) {
    const { status, output } = await host.control('sbd', verb);
    return status === 0 ? ok(`SBD ${verb}d`) : refused(output);
  },
});

/** @param value '' removes the property */
const watchdogTimeout = (value: string): Route => ({
  needs: 'write',
  admitsRestricted: true,
  async run(_, host, user) {
    const { status } = await runPcs(host, user, ['property', 'set', `stonith-watchdog-timeout=${value}`, '--force']);
    return status === 0 ? ok('OK') : refused('ERROR');
  },
});

export const SBD_ROUTES: Routes = {
  check_sbd: check,
  get_sbd_config: { needs: 'read', run: async (_, host) => ok((await settingsOn(accessTo(host))).text) },
  // Root opens the block devices that the caller names.
  get_sbd_state: {
    needs: 'full',
    run: async (form, host) => json(await readSbd(accessTo(host), parseDeviceList(form))),
  },
  remove_stonith_watchdog_timeout: watchdogTimeout(''),
  sbd_disable: setAtBoot('disable'),
  sbd_enable: setAtBoot('enable'),
  set_sbd_config: {
    // The file sets options for a program that runs as root.
    needs: 'full',
    async run(form, host) {
      const config = form.get('config');
      if (config === undefined) return refused('Parameter "config" required');
      await writeSbd(accessTo(host), config);
      return ok('SBD configuration saved.');
    },
  },
  set_stonith_watchdog_timeout_to_zero: watchdogTimeout('0'),
};
