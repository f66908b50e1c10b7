/** An expectation does not hold, or an event cannot happen. */
export class StepFailure extends Error {
  /** `resource` and `node` are the arguments with which `resource why` explains it. */
  constructor(
    message: string,
    readonly resource?: string,
    readonly node?: string,
  ) {
    super(message);
  }
}
