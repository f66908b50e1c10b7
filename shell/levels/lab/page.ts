import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { openLab } from './open.js';

export const PAGE = command({
  name: 'page',
  summary: "Serve the lab's web page, and show a link that logs in",
  help: 'The web UI listens on loopback only. Each call prints a new single-use login link.',
  grammar: nothing,
  async run(_, session) {
    return remarks(`The lab as a web page: ${await openLab(session).page()}`);
  },
});
