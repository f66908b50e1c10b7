import { level } from '../define.js';
import { JSON_COMMAND } from './json.js';
import { LIST } from './list.js';
import { RUN } from './run.js';
import { SHOW } from './show.js';
import { VERIFY } from './verify.js';

export const SCRIPT = level({
  name: 'script',
  summary: 'Scripts that set up services on a cluster',
  help:
    'A cluster script takes parameters, then configures resources and prepares nodes for them. Scripts are loaded ' +
    'from --scriptdir, ~/.config/crm/scripts, and the directories of crmsh (/usr/share/crmsh/scripts) and hawk; ' +
    'some are built in. A script is a main.yml file in a directory named after it.',
  entries: [LIST, SHOW, VERIFY, RUN, JSON_COMMAND],
});
