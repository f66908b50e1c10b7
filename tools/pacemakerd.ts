import { FEATURE_SET } from '../cib/document/empty.js';
import { PACEMAKER_VERSION, PRODUCT_BUILD } from '../cib/document/product.js';
import { CibError } from '../cib/result/error.js';
import { Element, Text } from '../cib/xml/element.js';
import { connectLauncher } from '../lib/clients/launcher/launcher.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { firstListedWins } from '../lib/command/exclusive.js';
import { flag, value } from '../lib/os/arguments/option.js';

/** The supported features, named as in Pacemaker. */
const FEATURES = ['cibsecrets', 'corosync-ge-2', 'monotonic', 'remote', 'systemd'];

type Value = { readonly features: readonly string[] };

export const pacemakerd = command({
  name: 'pacemakerd',
  ignored: (args) => firstListedWins(args, ['features', 'shutdown', 'dismiss-sbd', 'standby']),
  summary: 'start and supervise the cluster daemons on this node',
  formats: ['text', 'xml', 'json', 'none'],
  options: {
    features: flag('Show the version and supported features', { short: 'F' }),
    shutdown: flag('Stop the cluster on this node, and wait until it has stopped', { short: 'S' }),
    'dismiss-sbd': flag('For a migration: stop the pacemaker service, and report a clean stop to sbd', {
      hidden: true,
    }),
    standby: flag('Start this node in standby', { short: 's' }),
    foreground: flag('Run in the foreground (always the case)', { short: 'f' }),
    'pid-file': value('FILE', 'Not used', { short: 'p' }),
  },
  async run(args, context): Promise<CommandResult<Value>> {
    if (args.has('features')) return { value: { features: FEATURES } };
    if (args.has('shutdown')) return shutDown(context);
    if (args.has('dismiss-sbd')) return dismissSbd(context);
    if (args.has('standby')) process.env['PCMK_node_start_state'] = 'standby';
    const { runLauncher } = await import('../daemon/launcher/main.js');
    await runLauncher(PACEMAKER_VERSION);
    return {};
  },
  render: {
    text: ({ features }) =>
      `Pacemaker ${PACEMAKER_VERSION} (Build: ${PRODUCT_BUILD})\n Supporting v${FEATURE_SET}: ${features.join(' ')}\n`,
    xml: ({ features }) => {
      const list = features.map((name) => new Element('feature', {}, [new Text(name)]));
      const about = { version: PACEMAKER_VERSION, build: PRODUCT_BUILD, feature_set: FEATURE_SET };
      return [new Element('pacemakerd', about, [new Element('features', {}, list)])];
    },
  },
});

async function shutDown({ env, program }: Context): Promise<CommandResult<Value>> {
  try {
    const launcher = await connectLauncher(env, program);
    const ended = new Promise<void>((resolve) => launcher.onClosed(resolve));
    await launcher.shutDown();
    await ended;
    return {};
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return {
      exit: 'DISCONNECT',
      errors: [`Could not request shutdown of existing Pacemaker instance: ${error.message}`],
    };
  }
}

async function dismissSbd({ env }: Context): Promise<CommandResult<Value>> {
  const { stopAndDismissSbd } = await import('../daemon/launcher/sbd/dismiss.js');
  const { sshRunner } = await import('../lib/hosts/ssh.js');
  await stopAndDismissSbd(env, sshRunner({ self: [], env, users: [], disabled: true, interactive: false }));
  return {};
}
