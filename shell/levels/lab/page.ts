import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { openLab } from './open.js';

export const PAGE = command({
  name: 'page',
  summary: "Serve the lab's web UI and print a login link",
  help: 'The web UI listens on loopback only. Each call prints a new single-use login link.',
  effect: 'local',
  grammar: nothing,
  async run(_, session) {
    return remarks(`Web UI: ${await openLab(session).page()}`);
  },
});
