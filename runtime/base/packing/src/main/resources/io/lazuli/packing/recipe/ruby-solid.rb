# solid.rb NAME... loads db/NAME_schema.rb into the main database, if NAME shares that and has no table there yet.
# Rails itself loads a schema only into an empty database. Loading drops the schema's tables, so it must happen only once.
ARGV.each do |name|
  schema = "db/#{name}_schema.rb"
  tables = File.read(schema).scan(/create_table[ (]+[":']([^"',\s)]+)/).flatten
  next unless ENV["#{name.upcase}_DATABASE_URL"] == ENV["DATABASE_URL"]

  ActiveRecord::Base.connection_pool.with_connection do |connection|
    connection.transaction { load schema } if tables.any? && (tables & connection.tables).empty?
  end
end
