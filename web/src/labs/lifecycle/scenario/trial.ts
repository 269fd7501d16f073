// Runs a scenario in a temporary lab of the core, to validate it and to see where it leads.
import { LifecycleLab } from 'bindings/lifecycle.js';
import type { Scenario } from '../../../core/lifecycle-inputs.ts';
import { fieldOf } from '../../../core/links.ts';
import type { LabScreen } from '../../../core/view.ts';
import { LifecycleEngine } from '../engine/lifecycle-client.ts';

/** The core must be loaded. Throws what the core refuses. */
export function trial<Result>(start: Scenario | undefined, use: (engine: LifecycleEngine) => Result): Result {
  const lab = new LifecycleLab(start);
  try {
    return use(new LifecycleEngine(lab));
  } finally {
    lab.free();
  }
}

/** The same run as an agent's tool call. The core writes the message's differences from the other example, so it stays as it is. */
export function asAgentLink(link: string): string | null {
  return trial(undefined, (engine) => {
    engine.run({ open: link });
    return engine.run('show', `a${fieldOf(link, 'options') ?? ''}`).link;
  });
}

/** Receives the message until that ends, then does the work that the guide advises before a redrive. */
export function prepareRedrive(engine: LifecycleEngine, options = ''): LabScreen {
  let screen = engine.run({ act: 'receive_cycle' }, options);
  for (const work of ['deploy', 'confirm_fix', 'approve']) {
    if (screen.guide.advice === work) screen = engine.run('follow_guide', options);
  }
  return screen;
}

/** The steps from `home` to a message that can be redriven; undefined if the scenario has no such state. */
export function stepsToRedrive(home: string): string | undefined {
  const { guide, link } = trial(undefined, (engine) => {
    engine.run({ open: home });
    return prepareRedrive(engine);
  });
  return guide.advice === 'redrive' && link ? fieldOf(link, 'steps') : undefined;
}
