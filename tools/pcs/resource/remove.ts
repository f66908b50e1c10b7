import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { rejectDuplicates } from '../cli/words.js';
import { finderIn } from '../editing/elements.js';
import { listed, plural } from '../output/text.js';
import { resourcesBy, warnOfFenceDevices } from './find.js';
import { removeResources } from './removal.js';

/** `pcs resource remove`: stops the resources first, so that they do not become orphans. */
export async function remove(ids: readonly string[], context: PcsContext): Promise<void> {
  if (!context.isAboutCluster && context.has('no-stop')) {
    throw new CommandLineError("Only one of '--no-stop', '-f' can be used");
  }
  if (ids.length === 0) throw new CommandLineError();
  rejectDuplicates(ids);
  const { cib } = await context.workspace();
  const find = finderIn(cib);
  const unknown = ids.filter((id) => resourcesBy(find, [id]).length === 0);
  if (unknown.length > 0) {
    throw new CommandLineError(`Unable to find ${plural(unknown, 'resource')}: ${listed(unknown)}`);
  }
  warnOfFenceDevices(context, cib, ids, 'pcs stonith remove');
  if (!context.isAboutCluster) {
    context.warnOfUnchecked(
      'Resources are not going to be stopped before deletion because the command does not run on a live cluster',
    );
  } else if (context.has('force') && !context.has('future') && !context.has('no-stop')) {
    context.reports.deprecation(
      "Using '--force' to skip resource stopping is deprecated and will be removed in a future release. Specify '--future' to switch to the future behavior and use '--no-stop' to skip resource stopping.",
    );
  } else if (!context.has('no-stop')) return removeResources(context, ids, { stopsFirst: true });
  await removeResources(context, ids);
}
