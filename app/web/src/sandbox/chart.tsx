// SPDX-License-Identifier: GPL-3.0-or-later
// Draws the chart data that the desktop gives to Qt Charts.
import type { Chart } from '../protocol';

const plot = { left: 44, right: 324, top: 10, bottom: 130 };
// Lines differ in more than their color.
const dashes = ['', '7 3', '2 3', '8 3 2 3'];
const dashOf = (index: number) => dashes[index % dashes.length];
const color = (ink: string) => `var(--${ink})`;
const format = (value: number) =>
    value.toLocaleString('en-US', {
        maximumSignificantDigits: 3,
        notation: Math.abs(value) >= 10_000 ? 'compact' : 'standard',
    });

function Bars({ chart }: { chart: Chart }) {
    return (
        <ul class="bars plain">
            {chart.lines.map(({ name, ink, now }, index) => (
                <li key={index}>
                    <span>{name}</span>
                    <span>
                        <i
                            style={{
                                width: `${(100 * Math.max(0, now)) / chart.most}%`,
                                background: color(ink),
                            }}
                        />
                    </span>
                    <strong>{format(now)}</strong>
                </li>
            ))}
        </ul>
    );
}

function Lines({ chart }: { chart: Chart }) {
    const { from, until, least, most } = chart;
    const scale = chart.isLogarithmic ? Math.log : Number;
    const x = (value: number) =>
        plot.left +
        ((plot.right - plot.left) * (scale(value) - scale(from))) /
            (scale(until) - scale(from) || 1);
    const y = (value: number) =>
        plot.bottom - ((plot.bottom - plot.top) * (value - least)) / (most - least || 1);
    // Over time, a value holds until the next point.
    const pathOf = (points: [number, number][]) =>
        points
            .map(([at, value], i) =>
                i === 0
                    ? `M${x(at)} ${y(value)}`
                    : chart.across
                      ? `L${x(at)} ${y(value)}`
                      : `H${x(at)}V${y(value)}`,
            )
            .join('');
    const inSeconds = !chart.across && until >= 5000;
    const bands = new Map(chart.bands.map(({ name, ink }) => [name, ink]));
    return (
        <>
            <svg
                viewBox="0 0 332 166"
                role="img"
                aria-label={`${chart.title}. The current values are listed below.`}
            >
                {chart.bands.map((band) => (
                    <rect
                        key={band.from}
                        x={x(band.from)}
                        width={x(band.until) - x(band.from)}
                        y={plot.top}
                        height={plot.bottom - plot.top}
                        style={{ fill: color(band.ink) }}
                    />
                ))}
                {[least, (least + most) / 2, most].map((value, index) => (
                    <g key={index}>
                        <path class="grid" d={`M${plot.left} ${y(value)}H${plot.right}`} />
                        <text x={plot.left - 6} y={y(value) + 4} text-anchor="end">
                            {format(value)}
                        </text>
                    </g>
                ))}
                {[from, until].map((value, index) => (
                    <text
                        key={index}
                        x={index ? plot.right : plot.left}
                        y={plot.bottom + 16}
                        text-anchor={index ? 'end' : 'start'}
                    >
                        {format(inSeconds ? value / 1000 : value)}
                    </text>
                ))}
                <text x={(plot.left + plot.right) / 2} y={plot.bottom + 30} text-anchor="middle">
                    {chart.across || (inSeconds ? 'Time (s)' : 'Time (ms)')}
                </text>
                {chart.earlier.map(({ ink, points }, index) => (
                    <path
                        key={index}
                        class="line earlier"
                        d={pathOf(points)}
                        style={{ stroke: color(ink) }}
                    />
                ))}
                {chart.lines.map(({ ink, points, isDots }, index) => (
                    <path
                        key={index}
                        class={isDots ? 'dots' : 'line'}
                        d={
                            isDots
                                ? points.map(([at, value]) => `M${x(at)} ${y(value)}h0`).join('')
                                : pathOf(points)
                        }
                        stroke-dasharray={isDots ? '' : dashOf(index)}
                        style={{ stroke: color(ink) }}
                    />
                ))}
                {chart.present >= from && (
                    <path class="present" d={`M${x(chart.present)} ${plot.top}V${plot.bottom}`} />
                )}
            </svg>
            <ul class="legend plain">
                {chart.lines.map(({ name, ink, now, isDots }, index) => (
                    <li key={index}>
                        <svg viewBox="0 0 22 8" aria-hidden="true">
                            <path
                                class={isDots ? 'dots' : 'line'}
                                d={isDots ? 'M11 4h0' : 'M0 4h22'}
                                stroke-dasharray={isDots ? '' : dashOf(index)}
                                style={{ stroke: color(ink) }}
                            />
                        </svg>
                        {name} {chart.present >= from && !isDots && <strong>{format(now)}</strong>}
                    </li>
                ))}
                {chart.earlier.length > 0 && <li class="muted">Faint: before your change</li>}
                {[...bands].map(([name, ink]) => (
                    <li key={name}>
                        <i style={{ background: color(ink) }} />
                        {name}
                    </li>
                ))}
            </ul>
        </>
    );
}

/** Leaves out the steps after the current one. The axes stay, so that the curves grow into them. */
function withoutFuture(chart: Chart): Chart {
    const { present } = chart;
    const lines = chart.lines.map((line) => {
        const points = line.points.filter(([at]) => at < present);
        // Later steps can have the same time as the current one.
        if ((line.points[0]?.[0] ?? Infinity) <= present) points.push([present, line.now]);
        return { ...line, points };
    });
    const bands = chart.bands
        .filter((band) => band.from < present)
        .map((band) => ({ ...band, until: Math.min(band.until, present) }));
    return { ...chart, lines, bands };
}

export function ChartView({ chart }: { chart: Chart }) {
    return (
        <figure class="chart">
            <figcaption>
                {chart.title} {chart.unit && <span class="muted">({chart.unit})</span>}
            </figcaption>
            {chart.isBars ? (
                <Bars chart={chart} />
            ) : (
                <Lines chart={chart.across ? chart : withoutFuture(chart)} />
            )}
        </figure>
    );
}
