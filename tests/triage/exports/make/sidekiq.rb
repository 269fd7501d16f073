# Jobs that Sidekiq gave up on, from the sorted set `dead`; needs Redis and the packages ruby-sidekiq and redis-tools.
require "digest"
require "json"
require "sidekiq"
require "sidekiq/api"

PORT = ENV.fetch("REDIS_PORT")
Sidekiq.configure_client { |config| config.redis = { url: "redis://127.0.0.1:#{PORT}/1" } }
Sidekiq.configure_server do |config|
  config.redis = { url: "redis://127.0.0.1:#{PORT}/1" }
  config.options[:poll_interval_average] = 1 if config.respond_to?(:options)
end

# Fails each time.
class ChargeCard
  include Sidekiq::Worker
  sidekiq_options queue: "payments", retry: 0, backtrace: 3

  def perform(*)
    raise IOError, "the card service closed the connection: \"reset\""
  end
end

# Fails, is tried once more, and fails again.
class SendReceipt
  include Sidekiq::Worker
  sidekiq_options queue: "payments", retry: 1
  sidekiq_retry_in { 1 }

  def perform(*)
    raise ArgumentError, "no address"
  end
end

# The process of Sidekiq loads this file too, for the two classes.
return if Sidekiq.server?

OUT = ARGV.fetch(0)
Sidekiq.redis(&:flushdb)

def wait_for(count)
  sleep 0.2 until Sidekiq::DeadSet.new.size == count
end

worker = spawn("sidekiq", "-r", File.expand_path(__FILE__), "-q", "payments", "-c", "1", %i[out err] => "sidekiq.log")
sent = [
  [ChargeCard, ["acct_12", 4999, { "operation_id" => "chg-3001", "n" => 9_007_199_254_740_993, "a" => 10.5, "note" => "Zoë </b>" }]],
  [SendReceipt, [{ "operation_id" => "rcp-3002", "z" => 1, "a" => [nil, true] }]],
].each_with_index.map do |(job, arguments), index|
  before = Time.now
  jid = job.perform_async(*arguments)
  wait_for(index + 1)
  { jid: jid, before: before, json: JSON.generate(arguments) }
end
Process.kill("TERM", worker)
Process.wait(worker)

dead = Sidekiq::DeadSet.new.sort_by(&:score)
holds = {}
sent.each_with_index do |it, index|
  at = "/records/#{index}"
  job = dead[index].item
  runs = [1, 2][index]
  holds.merge!(
    "#{at}/format" => "sidekiq",
    "#{at}/broker_id/value" => it[:jid],
    "#{at}/operations/0/value" => ["chg-3001", "rcp-3002"][index],
    # The client's clock, read once more beside `created_at`, is within the same second or the next.
    "#{at}/clocks/created/micros_since_epoch" => (job["created_at"].to_r * 1_000_000).floor,
    "#{at}/clocks/created/unit" => "epoch_seconds",
    "#{at}/failure/class/value" => ["IOError", "ArgumentError"][index],
    "#{at}/failure/message/value" => ["the card service closed the connection: \"reset\"", "no address"][index],
    "#{at}/attempts/0/meaning" => "runs_at_least",
    "#{at}/attempts/0/value" => runs,
    "#{at}/source/0/value" => "payments",
    "#{at}/source/1/value" => ["ChargeCard", "SendReceipt"][index],
    "#{at}/body/body/loss" => "kept_as_data",
    "#{at}/body/body/span_sha256" => Digest::SHA256.hexdigest(it[:json]),
    "#{at}/body/body/length" => it[:json].bytesize,
  )
  raise "the clock" unless (job["created_at"] - it[:before].to_f).between?(0, 2)
end
scores = dead.each_with_index.to_h { |job, index| ["/records/#{index}/clocks/dead_lettered/source", "score"] }
bodies = sent.map { { sha256: nil, length: nil, why: "a job holds its arguments as data and is written anew at each retry" } }

redis = `redis-cli -p #{PORT} info server`[/redis_version:(\S+)/, 1]
entries = {
  "sidekiq-zrange.txt" => "ZRANGE dead 0 -1 WITHSCORES",
  "sidekiq-zrange-numbered.txt" => "--no-raw ZRANGE dead 0 -1 WITHSCORES",
  "sidekiq-zrange-json.json" => "--json ZRANGE dead 0 -1 WITHSCORES",
  "sidekiq-zrange-no-scores-json.json" => "--json ZRANGE dead 0 -1",
}.map do |file, command|
  File.binwrite("#{OUT}/#{file}", `redis-cli -p #{PORT} -n 1 #{command}`)
  {
    file: file,
    server: "Sidekiq #{Sidekiq::VERSION} on Redis #{redis}",
    tool: "redis-cli #{redis}: redis-cli #{command}",
    bodies: bodies,
    holds: command.include?("WITHSCORES") ? holds.merge(scores) : holds,
  }
end
File.write("#{OUT}/sidekiq.index.json", JSON.pretty_generate(entries))
