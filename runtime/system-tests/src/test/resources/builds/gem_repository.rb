# gem_repository.rb FOLDER NAME...: packs these gems of the machine, and all that they need, as a repository of RubyGems.
# Their extensions come compiled.
require "fileutils"
require "rubygems/package"
require "tmpdir"
require "zlib"

folder, *names = ARGV
specs = {}
until names.empty?
  name = names.pop
  names += (specs[name] = Gem::Specification.find_by_name(name)).runtime_dependencies.map(&:name) unless specs.key?(name)
end
specs.delete("bundler")
FileUtils.mkdir_p(["#{folder}/gems", "#{folder}/quick/Marshal.4.8"])
specs.each_value do |installed|
  spec = Gem::Specification.from_yaml(installed.to_yaml)
  Dir.mktmpdir do |top|
    FileUtils.mkdir_p("#{top}/lib")
    { installed.full_gem_path => top, installed.extension_dir => "#{top}/lib" }.each do |from, to|
      system("cp", "-RL", "#{from}/.", to, err: File::NULL) if File.directory?(from)
    end
    Dir.chdir(top) do
      spec.extensions, spec.extra_rdoc_files, spec.test_files, spec.cert_chain = [], [], [], []
      spec.executables.select! { |program| File.file?("#{spec.bindir}/#{program}") }
      spec.require_paths = ["lib"] | spec.require_paths.reject { |path| path.start_with?("/") }
      spec.files = Dir.glob("**/*", File::FNM_DOTMATCH).select { |path| File.file?(path) }
      Gem::DefaultUserInteraction.use_ui(Gem::SilentUI.new) do
        Gem::Package.build(spec, true, false, "#{folder}/gems/#{spec.file_name}")
      end
    end
  end
  File.binwrite("#{folder}/quick/Marshal.4.8/#{spec.full_name}.gemspec.rz", Zlib.deflate(Marshal.dump(spec)))
end
all = specs.values.map { |spec| [spec.name, spec.version, "ruby"] }
{ specs: all, latest_specs: all, prerelease_specs: [] }.each do |list, entries|
  File.binwrite("#{folder}/#{list}.4.8.gz", Zlib.gzip(Marshal.dump(entries)))
end
