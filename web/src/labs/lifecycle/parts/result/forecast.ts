// The outcome of the next move, where the lab may give it away.
import type { Forecast, Move } from '../../../../core/view.ts';
import type { RunContext } from '../../context.ts';
import type { LabRun } from '../../run.ts';

/** False while the learner predicts, or has turned the forecast off. */
export const showsForecast = ({ options }: LabRun): boolean => !options.isPredicting && !options.hidesForecast;

export function nextOutcome({ run, screen }: RunContext, allows: (move: Move) => boolean = () => true): Forecast | undefined {
  return showsForecast(run) && !screen.is_holding ? screen.forecasts.find(({ name }) => allows(name)) : undefined;
}
