<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
	"https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="com.puppycrawl.tools.checkstyle.Checker">
	<module name="SuppressionFilter">
		<property name="file" value="${config.dir}/checkstyle-suppressions.xml"/>
	</module>
	<module name="com.puppycrawl.tools.checkstyle.TreeWalker">
		<module name="io.spring.javaformat.checkstyle.check.SpringJavadocCheck">
			<property name="publicOnlySinceTags" value="true"/>
			<property name="requireSinceTag" value="true"/>
		</module>
		<!-- Elsewhere a tag stands where it says more than the name: a unit, a limit, what null means. -->
		<module name="JavadocMethod">
			<property name="accessModifiers" value="public, protected"/>
		</module>
		<module name="MissingJavadocMethod">
			<property name="tokens" value="METHOD_DEF, CTOR_DEF, ANNOTATION_FIELD_DEF"/>
			<property name="scope" value="public"/>
			<property name="minLineCount" value="2"/>
			<property name="allowedAnnotations" value="Override,Bean,Test"/>
		</module>
	</module>
</module>
