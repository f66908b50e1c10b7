/** Calculates the parts of a plan. Plans and commits of all front ends get them here, so none can lack one. */
import type { CibClient } from '../../clients/cib/client.js';
import { configuredSecrets } from '../../command/crm-conf.js';
import type { Environment } from '../../os/environment.js';
import { impactOfEdits, predictEdits, type StatusReader } from '../impact/edits.js';
import type { ExposureFinder, Impact } from '../impact/impact.js';
import { Comparison } from '../plan/comparison.js';
import { Diff } from '../plan/diff.js';
import type { Forecast } from '../plan/safeguards.js';
import type { Edits } from '../workspace/merge.js';
import type { Change } from './change.js';
import type { TransactionSettings } from './settings.js';

export const exposuresFor =
  (env: Environment): ExposureFinder =>
  async (change) =>
    (await import('../../prediction/exposure.js')).exposuresOf(change, env);

/** Its methods take the edits as they were merged. */
export class Forecaster {
  private readonly env: Environment;
  private lastComparison: Comparison | undefined;

  constructor(
    private readonly client: CibClient,
    private readonly change: Change,
    private readonly settings: TransactionSettings,
  ) {
    this.env = settings.env ?? process.env;
  }

  private subject(merged: Edits): Edits {
    return this.change.isPreview ? this.change.edits : merged;
  }

  private comparison(merged: Edits): Comparison {
    const edits = this.subject(merged);
    if (this.lastComparison?.edits !== edits) this.lastComparison = new Comparison(edits);
    return this.lastComparison;
  }

  diff(merged: Edits): Diff {
    const { settings } = this;
    const secret = 'secret' in settings ? settings.secret : configuredSecrets(this.env);
    return new Diff(this.comparison(merged), secret);
  }

  async impact(merged: Edits, status?: StatusReader): Promise<Impact> {
    const { client, settings } = this;
    const edits = this.subject(merged);
    const at = settings.rulesAt ?? settings.now().getTime();
    const exposures = exposuresFor(this.env);
    return (
      (await settings.impactOf?.(edits)) ??
      (edits.hasStatus
        ? predictEdits(edits, client, at, exposures)
        : impactOfEdits(edits, client, at, status, exposures))
    );
  }

  async forecast(merged: Edits, impact: Impact | undefined): Promise<Forecast> {
    const { env, settings } = this;
    const { identify } = await import('../plan/id.js');
    // A user who turns masking off still gets the id that the others get.
    const names = [configuredSecrets(env), settings.secret].flatMap((each) => each?.source ?? []);
    const secret = new RegExp([...new Set(names)].join('|'), 'i');
    const identity = identify({ comparison: this.comparison(merged), impact, secret, env });
    return { identity, impact, restriction: impact && (await this.restriction()) };
  }

  private async restriction(): Promise<string | undefined> {
    const { restrictionWarning } = await import('../../clients/cib/restricted.js');
    return restrictionWarning(this.client, this.env);
  }
}
