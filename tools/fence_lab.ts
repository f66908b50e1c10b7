import { CibError } from '../cib/result/error.js';
import { fenceAgent } from '../lib/command/fence-agent.js';
import { Lab } from '../lib/lab/lab.js';
import { IS_OFF, requestPower, type SwitchPower, servePower } from '../lib/lab/power.js';

const NO_OUTPUT = { value: { text: '' } };

export const fenceLab = fenceAgent({
  name: 'fence_lab',
  summary: 'control the power of lab nodes (fence agent)',
  short: 'Fence agent for lab nodes',
  long: 'Kills and restarts all processes of a node in the lab at METRONOME_LAB.',
  actions: ['on', 'off', 'reboot', 'status', 'list', 'monitor'],
  default: 'reboot',
  async act(action, node, _given, { env }) {
    const directory = env['METRONOME_LAB'];
    if (!directory) throw new CibError('ENXIO', 'METRONOME_LAB is not set');
    const lab = new Lab(directory, env);
    const act: SwitchPower = async (wanted, target) => {
      if (wanted === 'status' && !lab.runs(target)) throw new CibError('EIO', IS_OFF);
      if (wanted === 'off' || wanted === 'reboot') lab.kill(target);
      if (wanted === 'on' || wanted === 'reboot') await lab.start(target);
    };
    const request = (): Promise<void> =>
      lab.seesAllNodes ? act(action, node) : requestPower(lab.layout, action, node);
    switch (action) {
      case 'list':
        return { value: { text: lab.nodes.map((name) => `${name},\n`).join('') } };
      case 'monitor':
        return NO_OUTPUT;
      case 'status': {
        const isOn = await request().then(
          () => true,
          (error: Error) => (error.message === IS_OFF ? false : Promise.reject(error)),
        );
        // Fence agents also report "off" with exit status 2.
        return { value: { text: `Status: ${isOn ? 'ON' : 'OFF'}\n` }, ...(isOn ? {} : { exit: 'INVALID_PARAM' }) };
      }
      case 'on':
      case 'off':
      case 'reboot':
        await request();
        return NO_OUTPUT;
      case 'serve':
        return servePower(lab.layout, act);
      default:
        throw new CibError('EINVAL', `fence_lab: unknown action ${action}`);
    }
  },
});
