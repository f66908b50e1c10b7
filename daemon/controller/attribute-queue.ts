import { CibError } from '../../cib/result/error.js';
import type { Attributes } from '../../lib/clients/attributes/attributes.js';
import type { Log } from '../../lib/os/logging/log.js';
import type { Clock } from '../../lib/os/time/clock.js';
import type { AttributeEffect } from './effects.js';

const RETRY_INTERVAL_MS = 200;

interface QueueHost {
  readonly clock: Clock;
  readonly log: Log;
  readonly attributes: () => Promise<Attributes>;
}

/** Delivers the controller's requests to the attribute manager in order, across restarts of that daemon. */
export class AttributeQueue {
  private tail: Promise<void> = Promise.resolve();

  /** @param isObsolete is called right before a request is sent */
  constructor(
    private readonly host: QueueHost,
    private readonly isObsolete: (effect: AttributeEffect) => boolean,
  ) {}

  /** Settles when the request has been delivered. */
  add(effect: AttributeEffect): Promise<void> {
    this.tail = this.tail.then(() => this.deliver(effect));
    return this.tail;
  }

  private async deliver(effect: AttributeEffect): Promise<void> {
    const { attributes, clock, log } = this.host;
    for (let attempt = 1; ; attempt++) {
      try {
        const client = await attributes();
        if (!this.isObsolete(effect)) await send(client, effect);
        return;
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        if (error.code === 'EINVAL') return log('error', `The attribute manager refused a request: ${error.message}`);
        if (attempt === 1) log('warning', `Could not update node attributes (will retry): ${error.message}`);
      }
      await new Promise<void>((resolve) => clock.after(RETRY_INTERVAL_MS, resolve));
    }
  }
}

function send(attributes: Attributes, effect: AttributeEffect): Promise<void> {
  switch (effect.kind) {
    case 'attributes':
      // The update is acknowledged once the process group has delivered it, so it survives a crash of the local daemon.
      return attributes.update(effect.updates, 'local');
    case 'clear-failures':
      return attributes.clearFailures(effect.filter);
    case 'forget-attributes':
      return attributes.forgetNode(effect.node);
  }
}
